/** The rules of a failover, one by one. */
@NullMarked
package io.sentinelha.core.engine.failover;

import org.jspecify.annotations.NullMarked;
