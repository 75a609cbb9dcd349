package io.sentinelha.quorum.standby;

import java.util.Optional;

/**
 * What one supervisor knows of its group's role. The role is a Paxos register whose ballots are the
 * epochs of elections: a leader reads the records of a majority, proposes a role, and acts on it
 * once a majority has saved the proposal. Records may be merged in any order, and repeatedly.
 *
 * @param ballot the epoch of the leader that made the proposal
 * @param chosen the latest role that a majority is known to have saved
 */
public record RoleRecord(long ballot, GroupRole proposed, GroupRole chosen) {

  public static final RoleRecord NONE = new RoleRecord(0, GroupRole.NONE, GroupRole.NONE);

  public RoleRecord {
    proposed = proposed.max(chosen);
  }

  /** Whether no change is under way. */
  public boolean isSettled() {
    return proposed.equals(chosen);
  }

  /** Whether the group is a standby, and is not about to become anything else. */
  public boolean keepsLinkOpen() {
    return chosen.isStandby() && proposed.isStandby();
  }

  /** Whether the group is a standby, or is about to become one. */
  public boolean mayBeStandby() {
    return chosen.isStandby() || proposed.isStandby();
  }

  public RoleRecord merge(RoleRecord other) {
    GroupRole latest =
        ballot == other.ballot
            ? proposed.max(other.proposed)
            : ballot > other.ballot ? proposed : other.proposed;
    return new RoleRecord(Math.max(ballot, other.ballot), latest, chosen.max(other.chosen));
  }

  public RoleRecord propose(long epoch, GroupRole role) {
    return new RoleRecord(epoch, role, chosen);
  }

  public RoleRecord choose(GroupRole role) {
    return new RoleRecord(ballot, proposed, chosen.max(role));
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<RoleRecord> parse(String text) {
    String[] parts = text.split(",", -1);
    if (parts.length != 3 || !parts[0].matches("\\d{1,18}")) {
      return Optional.empty();
    }
    Optional<GroupRole> proposed = GroupRole.parse(parts[1]);
    Optional<GroupRole> chosen = GroupRole.parse(parts[2]);
    return proposed.isPresent() && chosen.isPresent()
        ? Optional.of(new RoleRecord(Long.parseLong(parts[0]), proposed.get(), chosen.get()))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return ballot + "," + proposed + "," + chosen;
  }
}
