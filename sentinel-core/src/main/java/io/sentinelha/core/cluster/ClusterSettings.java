package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.time.Duration;

/**
 * The configuration of a supervisor's cluster membership.
 *
 * @param self this node's name
 * @param name the cluster's name
 * @param secret authenticates the members to each other
 * @param ports how their bus ports are determined
 * @param discovery how other nodes are found
 * @param retry the interval between discovery attempts
 * @param bootstrapExpect how many nodes must agree to found the cluster
 * @param minVoters the fewest members among which a leader can be elected
 * @param autoheal how long after a partition an outdated member is updated; zero for never
 * @param autoclean how long a member must be down before it is removed; zero for never
 * @param autocleanMinMembers how many members such a removal must leave
 */
public record ClusterSettings(
    NodeName self,
    String name,
    Secret secret,
    BusPorts ports,
    Discovery discovery,
    Duration retry,
    int bootstrapExpect,
    int minVoters,
    Duration autoheal,
    Duration autoclean,
    int autocleanMinMembers) {}
