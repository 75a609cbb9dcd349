package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;

/** This supervisor's vote for a peer's switchover away from {@code from}, until it has ended. */
public record SwitchoverVote(String leader, Epoch epoch, Endpoint from) {}
