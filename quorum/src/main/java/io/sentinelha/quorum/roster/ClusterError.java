package io.sentinelha.quorum.roster;

/** Why a cluster command failed. The constant names are error codes in replies and on the wire. */
public enum ClusterError {
  /** The command names the node that received it. */
  IGNORED,
  ALREADY_IN_CLUSTER,
  NOT_IN_CLUSTER,
  /** The other node is unreachable or rejects the connection. */
  NODE_DOWN,
  /** No majority of the members is reachable. */
  NO_QUORUM,
  /** The cluster to be left has no majority that could agree. */
  OLD_CLUSTER_NO_QUORUM,
  /** Fewer members would remain than a master's quorum requires. */
  QUORUM_TOO_HIGH,
  /** Redis Sentinels also vote, and would keep counting the removed member. */
  MIXED,
  /** Another operation is in progress. */
  BUSY,

  /** The command timed out, but may still take effect. */
  UNDECIDED
}
