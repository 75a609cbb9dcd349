package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Franchise;
import java.util.List;
import java.util.Optional;

/**
 * The Paxos acceptor state for the next version of the roster. It must be on disk before a reply
 * that depends on it is sent. The component names are part of the cluster file.
 *
 * @param roster the last version known to be agreed
 * @param promised lower proposal numbers are refused
 * @param accepted the last proposal accepted for the next version; it may already be agreed
 */
public record Ledger(Roster roster, Attempt promised, Optional<Acceptance> accepted) {

  /** An accepted proposal. */
  public record Acceptance(Attempt attempt, Change change, Epoch floor) {}

  /** A reply, and the acceptor state to save before sending it. */
  record Entry(Ledger ledger, Message.Agreement answer) {}

  public static final Ledger EMPTY = of(Roster.NONE);

  /** The state with no promise about the roster's next version. */
  public static Ledger of(Roster roster) {
    return new Ledger(roster, Attempt.NONE, Optional.empty());
  }

  long next() {
    return roster.version() + 1;
  }

  /**
   * Paxos phase 1: answers a prepare request.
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

  /** Paxos phase 2: answers an accept request. */
  Entry accept(Message.Accept asked, Epoch voted) {
    // The floor must cover every epoch in which this member has voted among the old voters.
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

  /** Moves to an agreed roster, unless this state already has that version or a later one. */
  Ledger with(Roster agreed) {
    boolean newer =
        !agreed.cluster().equals(roster.cluster()) || agreed.version() > roster.version();
    return newer ? of(agreed) : this;
  }

  public boolean mayVote(String voter, String candidate, long electorate, Epoch epoch) {
    List<String> voters = roster.members().stream().map(Member::id).toList();
    return new Franchise(roster.electorate(), roster.floor(), voters, roster.plain(), isChanging())
        .mayVote(voter, candidate, electorate, epoch);
  }

  /** Whether a change of the voters may have been agreed without this member knowing. */
  public boolean isChanging() {
    return accepted.filter(a -> a.change().changesVoters()).isPresent();
  }
}
