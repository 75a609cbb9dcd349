package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Role;

/** The role that a node reports, or is assumed to have until it reports one. */
public final class ObservedRole {
  public Role reported;
  public long since;

  /** When the node's role or its master last changed. */
  public long followsSince;

  /** The node had this role in its first reply after being down. */
  public boolean returnedInRole;

  /** The node has reported the master role since it became the group's master. */
  public boolean wasMaster;

  /** The node was ever seen connected to the group's master, even before a restart. */
  public boolean hasReplicated;

  ObservedRole(Role assumed, long now) {
    reported = assumed;
    assume(assumed, now);
  }

  void assume(Role assumed, long now) {
    reported = assumed;
    since = now;
    followsSince = now;
    returnedInRole = false;
    wasMaster = false;
  }
}
