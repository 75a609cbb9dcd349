/** Tests of the failover records. */
@NullMarked
package io.sentinelha.core.engine.account;

import org.jspecify.annotations.NullMarked;
