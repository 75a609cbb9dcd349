package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.failover.RoleReconciler;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.FailoverProtocol;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SelectionStrategy;
import io.sentinelha.quorum.view.Report;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Lossless failover on bundled servers, by view changes. Until the servers have made their first
 * promises, they still obey any REPLICAOF, and their master needs no term.
 */
public record BundledProtocol(EngineContext ctx, MonitoredMaster master)
    implements FailoverProtocol {

  @Override
  public void maintain() {
    new BundledMaintenance(ctx, master).run();
  }

  @Override
  public void reconcileRoles() {
    if (!needsTerm()) {
      new RoleReconciler(ctx, master).run();
    }
  }

  @Override
  public boolean hasMember(Endpoint address) {
    return new BundledRemoval(ctx, master).memberAt(address).isPresent();
  }

  @Override
  public Optional<String> removeReplica(long requestId, Removal removal, Endpoint address) {
    return new BundledRemoval(ctx, master).begin(requestId, removal, address);
  }

  @Override
  public boolean allowsStandby() {
    return false;
  }

  @Override
  public boolean masterConfirmsWrites() {
    return true;
  }

  /** A master that leads no term refuses writes for that reason; see {@link BundledMaintenance}. */
  @Override
  public boolean explainsRefusedWrites() {
    return master.node().info().report().filter(Report::leading).isEmpty();
  }

  @Override
  public long leaderTimeout() {
    return master.electionTimer.viewChangeMillis(master.settings().failoverTimeoutMillis());
  }

  /** A peer's INFO has the view that it remembers. */
  @Override
  public void beforeVoteRequest(PeerState voter) {
    if (new GroupMemory(master).dependsOnPeers()) {
      voter.peer.link.send(new LinkRequest.Info(), Map.of());
    }
  }

  @Override
  public boolean attemptsStopWrites() {
    return true;
  }

  @Override
  public Optional<String> switchoverRefusal() {
    return new FailoverAbort(ctx, master).isUnreachable() || ServerViews.hasQuorum(master)
        ? Optional.empty()
        : Optional.of("NOGOODSLAVE Too few servers answer to prove that no write would be lost");
  }

  /**
   * A promise ends the master's term for good, so a quorum must have answered before a switchover.
   * A server that is not marked as down may have been silent for most of down-after-milliseconds.
   */
  @Override
  public boolean mayInterruptMaster(Failover.Active stage, long began) {
    if (stage.switchover().isEmpty() || ServerViews.hasQuorumSince(master, began)) {
      return true;
    }
    if (ctx.isDue(stage.since() + leaderTimeout())) {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_UNSAFE,
              "too few servers answer to prove that no write would be lost");
    }
    return false;
  }

  @Override
  public boolean reliesOnPause() {
    return false;
  }

  @Override
  public boolean needsTerm() {
    return Fencing.isManaged(master);
  }

  @Override
  public boolean leadsTerm() {
    return ServerViews.ledBy(master, master.node()).isPresent();
  }

  @Override
  public SelectionStrategy strategy() {
    return new BundledSelectionStrategy(ctx, master);
  }

  @Override
  public boolean hasRanks() {
    return true;
  }

  @Override
  public Set<String> eligibleIds() {
    return ServerViews.eligibleIds(master);
  }

  @Override
  public void promotionFailed(AwaitingPromotion stage) {
    master.electionTimer.timedOut();
  }

  /** If the master stays, no reconfiguration follows, so its replicas are attached here. */
  @Override
  public void promotionConfirmed(AwaitingPromotion stage) {
    DataNode promoted = stage.chosen();
    if (promoted != master.node()) {
      return;
    }
    for (DataNode replica : master.replicas()) {
      if (replica.info().lossless().fencedIn() == stage.epoch().value()
          && !replica.followsMaster()) {
        new RoleCommands(ctx, master).replicaOf(replica, promoted);
      } else {
        new RoleCommands(ctx, master).resume(replica, promoted, epochOf(promoted));
      }
    }
  }

  @Override
  public boolean needsAnotherElection(Reconfiguring stage) {
    return needsTerm()
        && (stage.promoted().isDown() || ServerViews.ledBy(master, stage.promoted()).isEmpty());
  }

  @Override
  public boolean writesAwaitReplicas() {
    return needsTerm();
  }

  @Override
  public boolean delaysSync(DataNode node, DataNode target) {
    return false;
  }

  @Override
  public OptionalLong epochToFollow(DataNode target) {
    return OptionalLong.of(epochOf(target));
  }

  /** Servers refuse a command whose epoch is lower than one that they have promised. */
  private long epochOf(DataNode target) {
    return Math.max(master.configEpoch.value(), ServerViews.promised(target).epoch());
  }
}
