package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;

/** What a group's nodes know of their group, which they share with its {@link Topology}. */
final class GroupHandle {

  /** The id of the monitored master. */
  final long id;

  Endpoint master;

  GroupHandle(long id, Endpoint master) {
    this.id = id;
    this.master = master;
  }
}
