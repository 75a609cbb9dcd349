package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;

/**
 * What this supervisor has seen of where a node's data came from. It decides whether the node may
 * be erased, and is not saved. {@link #after} has all transitions, and {@link ProvenanceRules}
 * finds the evidence for them in INFO replies and failovers.
 */
record Provenance(Affiliation affiliation, Past past, Copy copy, Promotion promotion) {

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

  enum Copy {
    SHARED,
    /** The master lacks its data, so it is left alone. */
    ONLY
  }

  /** How a node that was last seen as an empty replica became a master. */
  enum Promotion {
    NONE_OR_EMPTY,
    /** It had synced between that INFO and its promotion, so it may have the group's data. */
    AFTER_UNSEEN_SYNC
  }

  enum Evidence {
    /** Another process answers at its address. */
    RESTARTED,
    /** It replicates from the master, or has a replication ID in common with it. */
    RELATED_TO_MASTER,
    /** It has other data, and replicates from or to a server that the group does not know. */
    LINKED_ELSEWHERE,
    /** It shows neither of these. */
    NO_RELATION_SHOWN,
    /** It was discovered after an election, whose leader may have promoted it. */
    DISCOVERED_AFTER_ELECTION,
    CHOSEN_AS_MASTER,
    /** The master started empty, or was promoted without this node's data. */
    MASTER_LACKS_ITS_DATA,
    /** It has lost its data, or the master has all of it. */
    NOTHING_TO_LOSE,
    SYNCED_JUST_BEFORE_PROMOTION,
    REPORTED_REPLICA_ROLE
  }

  static final Provenance NONE =
      new Provenance(Affiliation.UNKNOWN, Past.NEVER_MASTER, Copy.SHARED, Promotion.NONE_OR_EMPTY);

  Provenance after(Evidence evidence) {
    return switch (evidence) {
      // The copy stays: the new process may have loaded it from disk.
      case RESTARTED ->
          new Provenance(
              Affiliation.UNKNOWN,
              past == Past.MASTER ? past : Past.NEVER_MASTER,
              copy,
              Promotion.NONE_OR_EMPTY);
      case RELATED_TO_MASTER -> with(Affiliation.MEMBER);
      case LINKED_ELSEWHERE -> with(Affiliation.UNRELATED);
      case NO_RELATION_SHOWN -> with(Affiliation.UNKNOWN);
      case DISCOVERED_AFTER_ELECTION -> with(Past.UNKNOWN);
      case CHOSEN_AS_MASTER -> with(Past.MASTER);
      case MASTER_LACKS_ITS_DATA -> with(Copy.ONLY);
      case NOTHING_TO_LOSE -> with(Copy.SHARED);
      case SYNCED_JUST_BEFORE_PROMOTION -> with(Promotion.AFTER_UNSEEN_SYNC);
      case REPORTED_REPLICA_ROLE -> with(Promotion.NONE_OR_EMPTY);
    };
  }

  boolean isMember() {
    return affiliation == Affiliation.MEMBER;
  }

  boolean isUnrelated() {
    return affiliation == Affiliation.UNRELATED;
  }

  boolean holdsOnlyCopy() {
    return copy == Copy.ONLY;
  }

  boolean hasSyncedUnseen() {
    return promotion == Promotion.AFTER_UNSEEN_SYNC;
  }

  /** Whether clients that missed a failover may take the node for the master. */
  boolean mayBeFormerMaster() {
    return past != Past.NEVER_MASTER || isMember();
  }

  /** For the node at this address, with its last INFO. */
  void checkInvariants(Endpoint node, LastInfo info, boolean isMaster) {
    Invariants.require(!holdsOnlyCopy() || !isMaster, "the master holds no only copy", node);
    Invariants.require(
        !holdsOnlyCopy() || !info.data().isEmpty(), "an empty node holds no only copy", node);
    Invariants.require(
        !hasSyncedUnseen() || !info.isReplica(), "only a promoted node has synced unseen", node);
  }

  private Provenance with(Affiliation next) {
    return new Provenance(next, past, copy, promotion);
  }

  private Provenance with(Past next) {
    return new Provenance(affiliation, next, copy, promotion);
  }

  private Provenance with(Copy next) {
    return new Provenance(affiliation, past, next, promotion);
  }

  private Provenance with(Promotion next) {
    return new Provenance(affiliation, past, copy, next);
  }
}
