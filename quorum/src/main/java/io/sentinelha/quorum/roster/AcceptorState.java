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
public record AcceptorState(Roster roster, ProposalNumber promised, Optional<Acceptance> accepted) {

  /** An accepted proposal. */
  public record Acceptance(ProposalNumber attempt, RosterChange change, Epoch floor) {}

  /** A reply, and the acceptor state to save before sending it. */
  record Response(AcceptorState ledger, ClusterMessage.Paxos answer) {}

  public static final AcceptorState EMPTY = of(Roster.NONE);

  /** The state with no promise about the roster's next version. */
  public static AcceptorState of(Roster roster) {
    return new AcceptorState(roster, ProposalNumber.NONE, Optional.empty());
  }

  long next() {
    return roster.version() + 1;
  }

  /**
   * Paxos phase 1: answers a prepare request.
   *
   * @param voted the highest epoch in which this member has voted
   */
  Response prepare(
      ClusterMessage.Prepare asked, Epoch voted, Optional<ClusterMessage.Founder> offer) {
    if (asked.version() != next() || asked.attempt().compareTo(promised) < 0) {
      return new Response(this, refusal(asked.version(), asked.attempt()));
    }
    return new Response(
        new AcceptorState(roster, asked.attempt(), accepted),
        new ClusterMessage.Promise(asked.version(), asked.attempt(), accepted, voted, offer));
  }

  /** Paxos phase 2: answers an accept request. */
  Response accept(ClusterMessage.Accept asked, Epoch voted) {
    // The floor must cover every epoch in which this member has voted among the old voters.
    boolean tooLow = asked.change().changesVoters() && voted.isAfter(asked.floor());
    boolean isOutdated = asked.version() != next() || asked.attempt().compareTo(promised) < 0;
    if (isOutdated || tooLow || roster.validate(asked.change()).isPresent()) {
      return new Response(this, refusal(asked.version(), asked.attempt()));
    }
    Acceptance taken = new Acceptance(asked.attempt(), asked.change(), asked.floor());
    return new Response(
        new AcceptorState(roster, asked.attempt(), Optional.of(taken)),
        new ClusterMessage.Accepted(asked.version(), asked.attempt()));
  }

  private ClusterMessage.Paxos refusal(long version, ProposalNumber attempt) {
    return new ClusterMessage.Refused(version, attempt, promised, roster.version());
  }

  /** Moves to an agreed roster, unless this state already has that version or a later one. */
  AcceptorState with(Roster agreed) {
    boolean newer =
        !agreed.cluster().equals(roster.cluster()) || agreed.version() > roster.version();
    return newer ? of(agreed) : this;
  }

  public boolean mayVote(String voter, String candidate, long electorate, Epoch epoch) {
    List<String> voters = roster.members().stream().map(ClusterMember::id).toList();
    return new Franchise(roster.electorate(), roster.floor(), voters, roster.plain(), isChanging())
        .mayVote(voter, candidate, electorate, epoch);
  }

  /** Whether a change of the voters may have been agreed without this member knowing. */
  public boolean isChanging() {
    return accepted.filter(a -> a.change().changesVoters()).isPresent();
  }
}
