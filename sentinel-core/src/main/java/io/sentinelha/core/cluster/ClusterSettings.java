package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.time.Duration;

/**
 * What an operator says about the cluster that a supervisor belongs to.
 *
 * @param self this node's name
 * @param name the cluster's
 * @param secret what its members prove to each other that they know
 * @param ports where they listen for each other
 * @param discovery where others are looked for
 * @param retry how long after a search the next one begins
 * @param bootstrapExpect how many nodes must agree before there is a first list of members
 * @param minVoters the fewest members among whom a leader can be elected
 * @param autoheal how long after a partition a node that is behind is brought up to date; zero:
 *     never by itself
 * @param autoclean how long a member must be down before it is removed; zero: never by itself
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
