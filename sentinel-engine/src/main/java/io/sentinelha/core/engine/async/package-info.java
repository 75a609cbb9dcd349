/**
 * Failover with asynchronous replication, as under Redis Sentinel. The leader promotes the best
 * replica and fences no server, so the master's last writes can be lost.
 */
@NullMarked
package io.sentinelha.core.engine.async;

import org.jspecify.annotations.NullMarked;
