package io.sentinelha.quorum.roster;

import java.util.Comparator;

/**
 * A Paxos proposal number. Of two concurrent proposals the higher one wins, and the other proposer
 * is refused and retries.
 *
 * @param by the proposer's id, which makes the number unique
 */
public record ProposalNumber(long number, String by) implements Comparable<ProposalNumber> {

  public static final ProposalNumber NONE = new ProposalNumber(0, "");

  private static final Comparator<ProposalNumber> ORDER =
      Comparator.comparingLong(ProposalNumber::number).thenComparing(ProposalNumber::by);

  ProposalNumber next(String who) {
    return new ProposalNumber(number + 1, who);
  }

  @Override
  public int compareTo(ProposalNumber other) {
    return ORDER.compare(this, other);
  }
}
