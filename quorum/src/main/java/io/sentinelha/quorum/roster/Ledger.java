package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Franchise;
import java.util.List;
import java.util.Optional;

/**
 * What one member has promised about the next version of the list. It must be on disk before
 * anybody hears of it.
 *
 * @param roster the last version that is known to be agreed
 * @param promised no lower attempt at the next version counts
 * @param accepted what was last taken for the next version; it may be agreed already
 */
public record Ledger(Roster roster, Attempt promised, Optional<Acceptance> accepted) {

  /** What was taken in one attempt. */
  public record Acceptance(Attempt attempt, Change change, Epoch floor) {}

  /** An answer, and the ledger in which it is true. */
  record Entry(Ledger ledger, Message.Agreement answer) {}

  public static final Ledger EMPTY = of(Roster.NONE);

  /** A list about whose successor nothing has been promised. */
  public static Ledger of(Roster roster) {
    return new Ledger(roster, Attempt.NONE, Optional.empty());
  }

  /** The version that is agreed on next. */
  long next() {
    return roster.version() + 1;
  }

  /**
   * Answers one who wants to propose.
   *
   * @param voted the highest epoch in which this member has voted
   */
  Entry prepare(Message.Prepare asked, Epoch voted, Optional<Message.Offer> offer) {
    if (asked.version() != next() || asked.attempt().compareTo(promised) < 0) {
      return new Entry(this, refusal(asked.version(), asked.attempt()));
    }
    return new Entry(
        new Ledger(roster, asked.attempt(), accepted),
        new Message.Promise(asked.version(), asked.attempt(), accepted, voted, offer));
  }

  /** Answers one who proposes. */
  Entry accept(Message.Accept asked, Epoch voted) {
    // Votes in later epochs than those that end with the change were given among the old voters.
    boolean tooLow = asked.change().changesVoters() && voted.isAfter(asked.floor());
    boolean isOutdated = asked.version() != next() || asked.attempt().compareTo(promised) < 0;
    if (isOutdated || tooLow || roster.objection(asked.change()).isPresent()) {
      return new Entry(this, refusal(asked.version(), asked.attempt()));
    }
    Acceptance taken = new Acceptance(asked.attempt(), asked.change(), asked.floor());
    return new Entry(
        new Ledger(roster, asked.attempt(), Optional.of(taken)),
        new Message.Accepted(asked.version(), asked.attempt()));
  }

  private Message.Agreement refusal(long version, Attempt attempt) {
    return new Message.Refused(version, attempt, promised, roster.version());
  }

  /** With a version that is agreed; this one if it is no newer than what is known. */
  Ledger with(Roster agreed) {
    boolean newer =
        !agreed.cluster().equals(roster.cluster()) || agreed.version() > roster.version();
    return newer ? of(agreed) : this;
  }

  /** See {@link Franchise#mayVote}. */
  public boolean mayVote(String voter, String candidate, long electorate, Epoch epoch) {
    List<String> voters = roster.members().stream().map(Member::id).toList();
    return new Franchise(roster.electorate(), roster.floor(), voters, roster.plain(), isChanging())
        .mayVote(voter, candidate, electorate, epoch);
  }

  /** Whether other voters may have been agreed already, without this member knowing. */
  public boolean isChanging() {
    return accepted.filter(a -> a.change().changesVoters()).isPresent();
  }
}
