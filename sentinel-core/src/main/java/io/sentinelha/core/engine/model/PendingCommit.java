package io.sentinelha.core.engine.model;

import io.sentinelha.quorum.Epoch;

/**
 * A configuration that this supervisor has made as the leader, and that a majority has yet to
 * accept.
 */
public record PendingCommit(Epoch epoch, long since) {}
