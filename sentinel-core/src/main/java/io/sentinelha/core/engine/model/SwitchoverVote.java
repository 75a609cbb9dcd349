package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;

/**
 * A vote for another supervisor's switchover whose end has not been seen yet.
 *
 * @param from the primary that is to hand over
 */
public record SwitchoverVote(String leader, Epoch epoch, Endpoint from) {}
