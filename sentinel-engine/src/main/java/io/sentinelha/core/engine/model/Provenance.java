package io.sentinelha.core.engine.model;

/**
 * What this supervisor has seen of where a node's data came from. It decides whether the node
 * belongs to the group, and is not saved. {@link #after} has all transitions, and {@link
 * ProvenanceRules} finds the evidence for them in INFO replies and failovers.
 */
record Provenance(Affiliation affiliation, Past past) {

  /** Whether the server process was seen to belong to the group, or to belong elsewhere. */
  enum Affiliation {
    /** Neither. It is treated as one of the group's, as by Redis Sentinel. */
    UNKNOWN,
    MEMBER,
    /** It is left alone. */
    UNRELATED
  }

  /** Whether the node was the group's master, with writes and a replication ID of its own. */
  enum Past {
    NEVER_MASTER,
    /** It may have been, before this supervisor first saw this process. */
    UNKNOWN,
    MASTER
  }

  enum Evidence {
    /** Another process answers at its address. */
    RESTARTED,
    /** It replicates from the master, or has a replication ID in common with it. */
    RELATED_TO_MASTER,
    /** It has other data, and replicates from or to a server that the group does not know. */
    LINKED_ELSEWHERE,
    /** It is a master without replicas, and without any trace of the group's data. */
    HAS_OTHER_DATA,
    /** It shows none of these. */
    NO_RELATION_SHOWN,
    /** It was discovered after an election, whose leader may have promoted it. */
    DISCOVERED_AFTER_ELECTION,
    CHOSEN_AS_MASTER
  }

  static final Provenance NONE = new Provenance(Affiliation.UNKNOWN, Past.NEVER_MASTER);

  Provenance after(Evidence evidence) {
    return switch (evidence) {
      case RESTARTED ->
          new Provenance(Affiliation.UNKNOWN, past == Past.MASTER ? past : Past.NEVER_MASTER);
      case RELATED_TO_MASTER -> with(Affiliation.MEMBER);
      case LINKED_ELSEWHERE, HAS_OTHER_DATA -> with(Affiliation.UNRELATED);
      case NO_RELATION_SHOWN -> with(Affiliation.UNKNOWN);
      case DISCOVERED_AFTER_ELECTION -> with(Past.UNKNOWN);
      case CHOSEN_AS_MASTER -> with(Past.MASTER);
    };
  }

  boolean isMember() {
    return affiliation == Affiliation.MEMBER;
  }

  boolean isUnrelated() {
    return affiliation == Affiliation.UNRELATED;
  }

  /** Whether clients that missed a failover may take the node for the master. */
  boolean mayBeFormerMaster() {
    return past != Past.NEVER_MASTER || isMember();
  }

  private Provenance with(Affiliation next) {
    return new Provenance(next, past);
  }

  private Provenance with(Past next) {
    return new Provenance(affiliation, next);
  }
}
