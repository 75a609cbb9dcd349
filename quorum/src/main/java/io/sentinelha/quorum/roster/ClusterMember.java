package io.sentinelha.quorum.roster;

/**
 * A supervisor that is a voting member of a cluster.
 *
 * @param id the supervisor's id; after losing its disk it has a new id and is a different member
 */
public record ClusterMember(NodeName name, String id) {}
