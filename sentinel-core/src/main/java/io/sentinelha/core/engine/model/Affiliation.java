package io.sentinelha.core.engine.model;

/** Whether the process at a node's address is one of the group's servers. */
public enum Affiliation {
  /** The first process that this supervisor has seen there; it may be a former master. */
  UNKNOWN,
  MEMBER,
  /** It has replaced a process that may have been a member, and has yet to load its data. */
  RESTARTED,
  /** It has no replication ID in common with the group, and this address has a known past. */
  NEWCOMER,
  /** It holds the data of another application, which was given this address. */
  UNRELATED;

  /** A process that loads its predecessor's data is a member only if the predecessor could be. */
  Affiliation afterRestart() {
    return this == UNKNOWN || this == MEMBER ? RESTARTED : this;
  }

  boolean isNew() {
    return this == RESTARTED || this == NEWCOMER;
  }

  /**
   * The affiliation after an INFO reply of a node that is not the master.
   *
   * @param isRelated it replicates from the master, or has a replication ID of the master or of its
   *     predecessor
   * @param isLinkedOutside it replicates from or to a server that the group does not know
   * @param wasMaster it may have taken writes as the master, under an ID that was never seen
   */
  Affiliation updatedBy(
      LastInfo info, boolean isRelated, boolean isLinkedOutside, boolean wasMaster) {
    if (this == MEMBER || info.isLoading()) {
      return this;
    }
    if (isRelated) {
      return MEMBER;
    }
    // A member's keys come with its replication ID, except from an append-only file or from
    // clients.
    boolean hasUnexplainedKeys = !wasMaster && !info.data().stats().isAppendOnly();
    boolean isOtherMaster =
        !info.isReplica() && (this == UNRELATED || (this == NEWCOMER && hasUnexplainedKeys));
    if (info.data().hasKeys() && (isLinkedOutside || isOtherMaster)) {
      return UNRELATED;
    }
    return this == UNRELATED ? NEWCOMER : this;
  }
}
