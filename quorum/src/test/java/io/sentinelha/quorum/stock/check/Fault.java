package io.sentinelha.quorum.stock.check;

/** The steps of which a run allows only a limited number. */
enum Fault {
  WRITE,
  ELECTION,
  PROMOTION,
  /** A server restarts with what its files have. */
  RESTART,
  /** The same, but its file lacks the last write. */
  SHORT_FILE,
  EMPTY_DISK,
  /** A replica's file stays outdated after a full sync, until a later step. */
  SLOW_REWRITE,
  /** A supervisor restarts with its first configuration. */
  LOST_STATE,
  /** A supervisor restarts, and forgets for which candidate it has voted. */
  SUPERVISOR_RESTART,
  /** A leader proposes any other replica set. */
  SET_CHANGE,
  /** The supervisors forget the last server, whether or not it has left the replica set. */
  REMOVAL,
  /** The operator sets k from 1 to 2, or back. */
  K_CHANGE,
  /** A supervisor sees how far the master is after a replica's process has ended. */
  SIGHTING
}
