package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;

/** What the parts of a monitored master know of their group. */
final class GroupHandle {
  final long id;
  final String name;
  Endpoint master;
  PrimarySettings settings;

  GroupHandle(long id, DurableState.Primary from) {
    this.id = id;
    this.name = from.name();
    this.master = from.address();
    this.settings = from.settings();
  }
}
