package io.sentinelha.core.engine.model;

/** Whether a server process was seen to belong to the group, or to belong elsewhere. */
enum Affiliation {
  /** Neither. It is treated as one of the group's, as by Redis Sentinel. */
  UNKNOWN,

  /** It has replicated from the master, or had a replication ID in common with it. */
  MEMBER,

  /** It has other data, and has replicated from or to a server that the group does not know. */
  UNRELATED
}
