package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.StockState;
import io.sentinelha.core.engine.model.StockState.Settling;
import io.sentinelha.core.engine.model.StockState.Settling.Step;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import java.util.List;
import java.util.Optional;

/** The leader's steps before {@link ReplicaSetRecord#maySettle}, after which a member has left. */
record ReplicaSetSettling(EngineContext ctx, MonitoredMaster master) {

  void begin(Epoch epoch, ReplicaSetRecord proposal) {
    if (proposal.isSettled()) {
      master.stock.endSettling();
    } else {
      master.stock.beginSettling(epoch, ctx.now);
    }
  }

  void run() {
    master.stock.settling().ifPresent(this::advance);
    master.stock.refusal().filter(_ -> master.stock.settling().isEmpty()).ifPresent(this::askAgain);
  }

  /** Finds out without an election whether an unfinished change would still be refused. */
  private void askAgain(StockState.Refusal refusal) {
    if (new ReplicaSets(ctx, master).own().filter(saved -> !saved.isSettled()).isPresent()
        && ctx.isDue(refusal.at() + InSyncReplicas.REFUSAL_MILLIS / 2)
        && new InSyncReplicas(ctx, master).isMasterWorking()
        && master.current().link.canSend(1)) {
      master.stock.barriersAnswered(Optional.of(refusal.error()), ctx.now);
      master.current().send(new LinkRequest.CloseBarriers());
    }
  }

  private void advance(Settling settling) {
    DataNode node = master.current();
    Optional<ReplicaSetRecord> proposal =
        master
            .stock
            .memory()
            .replicaSet()
            .filter(saved -> saved.epoch() == settling.epoch().value());
    if (proposal.isEmpty()
        || !master.configEpoch.equals(settling.epoch())
        || !node.link.isOpenSince(settling.since())
        || ctx.isDue(
            settling.since() + new LeaderPace(ctx, master).atLeast(Timings.UNATTENDED_SWITCH))) {
      master.stock.endSettling(); // Another election completes the change.
      return;
    }
    switch (settling.step()) {
      case MAJORITY -> awaitMajority(proposal.get());
      case BARRIERS -> {}
      case MASTER -> awaitMaster(settling);
      case REPLICAS -> awaitReplicas(settling.target().orElseThrow(), proposal.get());
    }
  }

  private void awaitMajority(ReplicaSetRecord proposal) {
    if (!(master.failover() instanceof Failover.Committing)
        && new InSyncReplicas(ctx, master).isMasterWorking()
        && master.current().link.canSend(1)
        && master.hasMajority(
            new ReplicaSets(ctx, master).isSaved(), peer -> hasSaved(peer, proposal))) {
      master.current().send(new LinkRequest.CloseBarriers());
      master.stock.advanceSettling(Step.BARRIERS, Optional.empty(), ctx.now);
    }
  }

  private static boolean hasSaved(PeerState peer, ReplicaSetRecord proposal) {
    return PeerReports.sender(peer).filter(GroupSummary.Sender::hasSavedSet).isPresent()
        && peer.summary.last().flatMap(s -> s.memory().replicaSet()).equals(Optional.of(proposal));
  }

  void barriersClosed(DataNode node, Optional<String> error) {
    master.stock.barriersAnswered(error, ctx.now);
    master
        .stock
        .settling()
        .filter(settling -> settling.step() == Step.BARRIERS && node == master.current())
        .ifPresent(_ -> master.stock.advanceSettling(Step.MASTER, Optional.empty(), ctx.now));
    if (error.isPresent() && !isOnlyRemoval()) {
      master.stock.endSettling();
    }
    master.scheduleEvaluation();
  }

  /** Without the right to close connections, only an operator can take a server out. */
  boolean isOnlyRemoval() {
    return master
        .stock
        .memory()
        .replicaSet()
        .filter(saved -> saved.deciding().confirmations() == saved.confirming().confirmations())
        .filter(saved ->
            saved.deciding().members().stream()
                .filter(name -> !saved.confirming().contains(name))
                .allMatch(new ReplicaRemoval(ctx, master)::isLeaving))
        .isPresent();
  }

  private void awaitMaster(Settling settling) {
    DataNode node = master.current();
    if (node.infoNotBefore() > settling.since() && !node.info().isReplica()) {
      Histories.position(node)
          .ifPresent(at -> master.stock.advanceSettling(Step.REPLICAS, Optional.of(at), ctx.now));
      master.replicas().forEach(DataNode::scheduleInfo);
    } else {
      node.pollInfo(Timings.FASTEST_POLL);
    }
  }

  private void awaitReplicas(ReplicationPosition target, ReplicaSetRecord proposal) {
    List<String> caughtUp =
        master.nodes().stream()
            .filter(n -> n != master.current() && !n.skips.mayLackWrites())
            .filter(n -> InSyncReplicas.hasReached(n, target))
            .map(ReplicaSets::name)
            .toList();
    if (proposal.maySettle(ReplicaSets.name(master.current()), caughtUp)) {
      new ReplicaSets(ctx, master).save(proposal.settled());
      master.stock.endSettling();
    } else {
      master.replicas().forEach(n -> n.pollInfo(Timings.DECISION_POLL));
    }
  }
}
