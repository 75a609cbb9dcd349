/** Tests of the RDB format. */
@NullMarked
package io.sentinelha.server.rdb;

import org.jspecify.annotations.NullMarked;
