package io.sentinelha.quorum.roster;

/** Why a command about the cluster was not carried out. */
public enum Refusal {
  /** It names the node that it was given to. */
  IGNORED,
  ALREADY_IN_CLUSTER,
  NOT_IN_CLUSTER,
  /** The other one cannot be reached, or does not let this one in. */
  NODE_DOWN,
  /** No majority agrees. */
  NO_QUORUM,
  /** The cluster that would be left has no majority that could agree to that. */
  OLD_CLUSTER_NO_QUORUM,
  /** Fewer members would be left than a master's quorum asks for. */
  QUORUM_TOO_HIGH,
  /** Supervisors that know nothing of the list would go on counting who is removed. */
  MIXED,
  /** Something else is under way. */
  BUSY,
  /** This supervisor was not told of any cluster. */
  NO_CLUSTER,
  /** It may or may not have happened: it ends by itself. */
  UNDECIDED
}
