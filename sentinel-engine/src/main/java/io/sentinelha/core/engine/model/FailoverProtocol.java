package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The steps and properties in which the failover protocols differ. {@link MonitoredMaster#protocol}
 * is the one that applies now. A default is what holds for asynchronous replication.
 */
public interface FailoverProtocol {

  // Between failovers.

  /** Starts the re-elections and sends the commands that keep a working master's group whole. */
  void maintain();

  /** Deals with the nodes whose INFO has just shown a role that differs from the configuration. */
  void reconcileRoles();

  /** Runs before a peer's configuration is adopted. */
  default void helloReceived(String sender, Endpoint named, Epoch config) {}

  /** A peer has re-elected the master, and this supervisor has no attempt of its own. */
  default void peerKeptMaster() {}

  /** Whether the protocol counts a server at this address, even if it is not monitored. */
  default boolean hasMember(Endpoint address) {
    return false;
  }

  /** Begins to remove a replica for an operator; returns the error if it cannot. */
  Optional<String> removeReplica(long requestId, Removal removal, Endpoint address);

  /** Whether the group may be a standby, whose head acknowledges no writes of its own. */
  boolean allowsStandby();

  /** Whether the master itself waits for its replica set, so that no proxy has to count. */
  default boolean masterConfirmsWrites() {
    return false;
  }

  // Failure detection.

  /** Whether the master runs with its role, but may lack writes that a replica has kept. */
  default boolean isMasterInDoubt() {
    return false;
  }

  /**
   * Whether keys that only a replica has show a restart of the master. Clients can delete keys too.
   */
  default boolean mayTakeMasterForRestarted() {
    return true;
  }

  /** Whether the master may refuse writes for a reason of the protocol, and not of its guard. */
  default boolean explainsRefusedWrites() {
    return false;
  }

  /** Whether a leader has just announced the master, and is about to promote it. */
  default boolean expectsPromotion() {
    return false;
  }

  /** Whether a server is copying the last writes, which an election would interrupt. */
  default boolean awaitsCopy() {
    return false;
  }

  /** Present if this is the protocol for stock servers. */
  default Optional<StockView> stockView() {
    return Optional.empty();
  }

  /** Whether max-failover-delay applies if the best replica's data is in doubt. */
  default boolean delaysForDoubtfulData() {
    return true;
  }

  // The election.

  /** How long a leader may take for one stage. */
  long leaderTimeout();

  /** How long a voter leaves the failover to its candidate. */
  default long voterTimeout() {
    return leaderTimeout();
  }

  /** Replies keep their order, so the answer to what is sent here arrives before the vote. */
  default void beforeVoteRequest(PeerState voter) {}

  /**
   * Whether an attempt stops the servers from confirming writes until a leader has finished. A
   * needless election is then an outage, and a backoff prolongs one.
   */
  boolean attemptsStopWrites();

  // The drain of a working master.

  /** Why the protocol refuses a switchover now, as an error reply. */
  default Optional<String> switchoverRefusal() {
    return Optional.empty();
  }

  /** Whether a planned attempt may go on. If not, it waits or has been aborted. */
  default boolean mayInterruptMaster(Failover.Active stage, long began) {
    return true;
  }

  /** Whether the old master confirms writes again if a leader lets its pause expire. */
  default boolean reliesOnPause() {
    return true;
  }

  /** Whether a master confirms writes only in a term, which it loses in a restart or a promise. */
  default boolean needsTerm() {
    return false;
  }

  /** Whether the master leads a term, so that even a re-election interrupts its writes. */
  default boolean leadsTerm() {
    return false;
  }

  // The choice.

  SelectionStrategy strategy();

  /**
   * Whether the servers store ranks, which show whose data counts. Otherwise the supervisor infers
   * that from replication IDs, restarts and the operator's steps, and spares a node in doubt.
   */
  default boolean hasRanks() {
    return false;
  }

  /** The ids of the servers that may be promoted; empty if any may. */
  default Set<String> eligibleIds() {
    return Set.of();
  }

  /** A switchover passes over a replica that is not ready, if another one is eligible. */
  default boolean isReadyToTakeOver(DataNode replica) {
    return true;
  }

  /** Whether a master that was made a replica may get its role back without a comparison. */
  default boolean mayRestoreMaster() {
    return true;
  }

  // The promotion.

  /** Whether the choice still holds after the chosen replica may have restarted. */
  default boolean choiceOutlastsConnection() {
    return true;
  }

  /** Whether to wait for the chosen replica until the timeout, even if it is down. */
  default boolean awaitsSilentReplica(AwaitingPromotion stage) {
    return false;
  }

  /** The chosen replica went down or has timed out, and the attempt is about to be aborted. */
  void promotionFailed(AwaitingPromotion stage);

  /** The chosen server has taken over in the new epoch. It may be the former master. */
  default void promotionConfirmed(AwaitingPromotion stage) {}

  /** The chosen server has taken over. Returns whether the protocol goes on with its own stage. */
  default boolean beginCommit(AwaitingPromotion stage) {
    return false;
  }

  // Attaching the other nodes.

  /** Whether the leader must end its failover, because only another one can complete it. */
  default boolean needsAnotherElection(Reconfiguring stage) {
    return false;
  }

  /** Whether the new master confirms no write without replicas, so parallel-syncs is ignored. */
  default boolean writesAwaitReplicas() {
    return false;
  }

  /** Whether only an elected leader may give a node its role, as after a fence. */
  default boolean onlyLeaderAssignsRoles() {
    return false;
  }

  /** Whether this supervisor may now make this node a replica. */
  default boolean mayAttach(DataNode node) {
    return true;
  }

  /** Whether this node's next replies must be awaited before it is made a replica. */
  boolean delaysSync(DataNode node, DataNode target);

  /** The epoch for a command that attaches a node to this one; empty if servers check none. */
  default OptionalLong epochToFollow(DataNode target) {
    return OptionalLong.empty();
  }
}
