package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.quorum.Epoch;
import java.util.Map;

/**
 * The last INFO of a stock master while it had all of the group's data. It outlives the master's
 * restart.
 *
 * @param epoch of the configuration; in a later one, the same server may have begun another history
 * @param notBefore when it was requested; the time of its arrival proves nothing
 * @param absent the replicas that could confirm nothing, because they were not running, each with
 *     the master's offset when that was first seen
 */
public record MasterReport(
    Epoch epoch, long notBefore, NodeData data, Map<Endpoint, Long> absent) {}
