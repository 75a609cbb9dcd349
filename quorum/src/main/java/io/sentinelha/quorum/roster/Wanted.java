package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * A roster change that is waiting to be agreed.
 *
 * @param request the waiting command; 0 if there is none
 * @param until when it times out
 * @param joiner the node to notify, if the change adds it
 * @param proposed whether an acceptor may already have accepted it
 */
record Wanted(Change change, long request, long until, Optional<Member> joiner, boolean proposed) {

  Wanted asProposed() {
    return new Wanted(change, request, until, joiner, true);
  }

  /** Whether the roster already reflects this change. */
  boolean isIn(Roster roster) {
    if (change instanceof Change.Add add) {
      return roster.has(add.member().id());
    }
    return change instanceof Change.Remove remove && !roster.has(remove.id());
  }
}
