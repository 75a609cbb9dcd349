package io.sentinelha.quorum.roster;

/**
 * A message with its sender. The component names are part of the wire format.
 *
 * @param cluster the id of the sender's cluster; empty if it has none
 */
public record Envelope(String cluster, ClusterMember from, ClusterMessage message) {}
