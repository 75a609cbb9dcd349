package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * A change that somebody waits for.
 *
 * @param request the command that wants it; 0 when it is not a command
 * @param until when it is given up
 * @param joiner who wants to be let in by it
 * @param proposed whether somebody may have taken it already
 */
record Wanted(Change change, long request, long until, Optional<Member> joiner, boolean proposed) {

  Wanted asProposed() {
    return new Wanted(change, request, until, joiner, true);
  }

  /** Whether a list is as it would be afterwards. */
  boolean isIn(Roster roster) {
    if (change instanceof Change.Add add) {
      return roster.has(add.member().id());
    }
    return change instanceof Change.Remove remove && !roster.has(remove.id());
  }
}
