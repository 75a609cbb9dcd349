package io.sentinelha.quorum.roster;

/** Why a member was removed. The constant names are part of the cluster file. */
public enum RemovalReason {
  /** It asked to leave. */
  LEFT,
  /** An operator removed it. */
  FORCED,
  /** Autoclean removed it after a long downtime; it may rejoin automatically. */
  CLEANED,
  /** A node with a new id took its name, after the loss of its disk. */
  REPLACED
}
