package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Told what is seen and done when one primary is to be failed over. Decides nothing and is asked
 * nothing by the rules.
 */
public interface FailoverObserver {

  /** Makes the observer of a primary. */
  @FunctionalInterface
  interface Factory {
    FailoverObserver make(Context ctx, WatchedPrimary primary);
  }

  // Who finds the primary down.

  void down(Cause why);

  void up();

  void peerSays(Peer peer, boolean down);

  void agreed(int agreeing, int quorum);

  void notAgreed();

  /** A failover would begin now if it might. */
  void heldBack(String why);

  /** Something happened that matters if the primary is down or is being replaced. */
  void meanwhile(What what, String subject, String details);

  /** What was seen since the primary was found down; empty while it is well. */
  List<Account.Moment> outage();

  // Votes.

  void stood(Epoch in, boolean byOrder);

  /** The same candidacy goes on in a later epoch. */
  void stoodAgain(Epoch in);

  void voted(String candidate, Epoch in);

  void voteAsked(Peer peer, long in);

  /** A peer told whom it voted for last, in whatever epoch; empty for nobody. */
  void voteHeard(Peer peer, Optional<String> candidate, long in);

  void elected();

  /** Another has won in this same epoch, so the attempt goes on elsewhere. */
  void lostTo(String winner);

  // Promotion.

  /** What the choice came to, also when no replica is fit and the attempt will be given up. */
  void judged(List<Verdict> all);

  void selected(DataNode chosen);

  /** What the choice means for acknowledged writes, in a lossless group. */
  void assessed(String verdict);

  void promotionSent(DataNode chosen);

  /** The first order failed; it is given again in another form. */
  void promotionRefused(DataNode chosen, String error);

  void promoted(DataNode chosen);

  /** The new primary is on disk: from here on others may hear of it. */
  void saved();

  void noteNode(What what, DataNode node);

  void timeIsUp();

  // Ends.

  /** The end of an own failover; called while the former primary is still the one watched. */
  void switched(Endpoint where);

  /** A peer told of a newer configuration; called while the former primary is still watched. */
  void movedBy(Peer teller, Endpoint where, Epoch in);

  /** A view change has ended with the same master. */
  void kept();

  /** An own attempt came to nothing. */
  void aborted(String why);

  /** Whatever goes on is not looked at any longer. */
  void close(String why);

  /** A node reported, which may say more about what the last switch cost. */
  void reported(DataNode node);

  /** What the last switch, or a restart without one, is known to have cost; for people to see. */
  Optional<Loss> lastLoss();

  void pass(Archive archive);
}
