package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;

/**
 * This supervisor's vote for a peer's switchover whose outcome is not known yet.
 *
 * @param from the master that is to be replaced
 */
public record SwitchoverVote(String leader, Epoch epoch, Endpoint from) {}
