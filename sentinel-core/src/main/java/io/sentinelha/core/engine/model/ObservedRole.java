package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Role;

/**
 * The role that a node reports, or is assumed to have until it reports one.
 *
 * @param returnedInRole the node had this role in its first reply after being down
 * @param followsSince when the node's role or its master last changed
 * @param wasMaster the node has reported the master role since it became the group's master
 * @param hasReplicated the node was ever seen connected to the group's master, even before a
 *     restart
 */
public record ObservedRole(
    Role reported,
    long since,
    boolean returnedInRole,
    long followsSince,
    boolean wasMaster,
    boolean hasReplicated) {

  ObservedRole assumed(Role role, long now) {
    return new ObservedRole(role, now, false, now, false, hasReplicated);
  }

  ObservedRole changed(Role role, boolean returned, long now) {
    return new ObservedRole(role, now, returned, followsSince, wasMaster, hasReplicated);
  }

  ObservedRole withFollowsSince(long now) {
    return new ObservedRole(reported, since, returnedInRole, now, wasMaster, hasReplicated);
  }

  ObservedRole withHistory(boolean led, boolean followed) {
    return new ObservedRole(reported, since, returnedInRole, followsSince, led, followed);
  }
}
