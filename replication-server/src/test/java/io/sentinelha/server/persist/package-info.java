/** Tests of RDB saves, the AOF and loading. */
@NullMarked
package io.sentinelha.server.persist;

import org.jspecify.annotations.NullMarked;
