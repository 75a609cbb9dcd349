package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Is notified of every step in one master's outages and failovers, in order to record them. No
 * decision depends on it.
 */
public interface FailoverObserver {

  // Failure detection.

  void down(Cause why);

  void up();

  void peerReported(PeerSupervisor peer, boolean down);

  void agreed(int agreeing, int quorum);

  void notAgreed();

  /** A failover is due but blocked. */
  void blocked(String why);

  /** Notes something that is relevant only during an outage or a failover. */
  void noteDuringOutage(What what, String subject, String details);

  /** The timeline since the master was marked as down; empty while it is up. */
  List<Account.Moment> outage();

  // Election.

  void electionStarted(Epoch in, boolean forced);

  /** The same candidacy continues in a later epoch. */
  void electionMoved(Epoch in);

  void voted(String candidate, Epoch in);

  void voteRequested(PeerSupervisor peer, long in);

  /** A peer reported its last vote, which may be of any epoch; empty for none. */
  void voteReceived(PeerSupervisor peer, Optional<String> candidate, long in);

  void elected();

  /** A peer has won this epoch and continues the failover. */
  void lostTo(String winner);

  // Promotion.

  /** The result of replica selection, even if no replica is eligible. */
  void replicasRanked(List<Verdict> all);

  void selected(DataNode chosen);

  /** Whether the selection may lose acknowledged writes, in a lossless group. */
  void assessed(String verdict);

  void promotionSent(DataNode chosen);

  void promoted(DataNode chosen);

  /** The new master is saved, so it may be announced. */
  void saved();

  /** Adds a line to the timeline of the current attempt. */
  void note(What what, String subject, String details);

  void noteNode(What what, DataNode node);

  // Outcome.

  /** This supervisor's failover has ended; called before the master is replaced in the model. */
  void switched(Endpoint where);

  /** A peer announced a newer configuration; called before the master is replaced in the model. */
  void movedBy(PeerSupervisor announcer, Endpoint where, Epoch in);

  /** A view change has ended with the same master. */
  void kept();

  /** This supervisor's attempt has failed. */
  void aborted(String why);

  /** Ends the record of the current outage and attempt. */
  void close(String why);

  /** A node sent INFO, which may refine the loss estimate. */
  void infoReceived(DataNode node);

  /** The data lost in the last failover or restart, for display. */
  Optional<Loss> lastLoss();
}
