package io.sentinelha.quorum.roster;

/** A discovered node's last reply to a probe, and when it arrived. */
record DiscoveredNode(String cluster, String id, ClusterMessage.ProbeReply reply, long at) {}
