package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Event;

/**
 * An operator's failover command that waits for new INFO replies, because the last ones show no
 * replica to promote, or the connection to the master is being replaced.
 *
 * @param since when the command arrived
 */
public record DeferredCommand(long requestId, Event command, long since) {}
