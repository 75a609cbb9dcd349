package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * A roster change that is waiting to be agreed.
 *
 * @param request the waiting command; 0 if there is none
 * @param until when it times out
 * @param proposed whether an acceptor may already have accepted it
 */
record PendingChange(RosterChange change, long request, long until, boolean proposed) {

  PendingChange asProposed() {
    return new PendingChange(change, request, until, true);
  }

  /** The node to notify, if the change adds it. */
  Optional<ClusterMember> joiner() {
    return change instanceof RosterChange.Add add ? Optional.of(add.member()) : Optional.empty();
  }

  /** Whether the roster already reflects this change. */
  boolean isIn(Roster roster) {
    if (change instanceof RosterChange.Add add) {
      return roster.has(add.member().id());
    }
    return change instanceof RosterChange.Remove remove && !roster.has(remove.id());
  }
}
