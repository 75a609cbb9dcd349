package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.SelectionContext;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The leader's stage between the election and the choice, if the master may still take writes: the
 * proxies hold their clients, the master is paused, and a replica catches up. A master that has
 * confirmed the pause is not replaced by a replica that lacks its writes, except in the cases that
 * {@link WritePause#protectsMaster} names.
 */
public record MasterDrain(EngineContext ctx, MonitoredMaster master) {

  void run(Draining stage) {
    switch (stage.step()) {
      case PROXIES -> awaitProxies(stage);
      case PAUSE -> awaitPause(stage);
      case CONNECTION -> awaitConnection(stage);
      case REPLICA -> awaitReplica(stage);
      case TRIAL -> new SyncTrial(ctx, master).await(stage);
    }
  }

  private void awaitProxies(Draining stage) {
    if (stage.isReelection()) {
      // It needs no pause, but its promise interrupts the writes of a master that is serving.
      boolean isServing = !master.isDown() && master.protocol().leadsTerm();
      if (!isServing || new ProxyCoordinator(ctx, master).areDrained()) {
        master.advance(stage.toSelecting(ctx.now));
      }
    } else if (master.mode.followsSource()
        || new KeptNode(ctx, master).of(stage).filter(kept -> !kept.isReplicaOfMaster()).isPresent()
        || (!stage.reason().mustCatchUp() && !isWorthPausing())) {
      master.advance(stage.toSelecting(ctx.now));
    } else if (master.protocol().mayInterruptMaster(stage, stage.began())
        && new ProxyPreparation(ctx, master).isOver(stage)
        && new ProxyCoordinator(ctx, master).areDrained()) {
      Draining pausing = master.advance(stage.pausing(ctx.now));
      if (master.node().link.canSend(1) || stage.reason().mustCatchUp()) {
        new WritePause(ctx, master).send(stage.reason().mustCatchUp());
      } else {
        master.advance(pausing.reconnecting()); // A closed connection is no failed master.
      }
    }
  }

  private boolean isWorthPausing() {
    DataNode node = master.node();
    // A ping that is merely in flight is no reason to skip the pause.
    return !master.settings().failsOverAtOnce()
        && node.link.silence(ctx.now) <= stepMillis()
        && !node.info().isReplica()
        && (node.link.canSend(1) || !master.isUnusable());
  }

  /** Half of the pause, so that the rest suffices to renew it. A fork takes less. */
  private long stepMillis() {
    return new WritePause(ctx, master).millis() / 2;
  }

  private void awaitPause(Draining stage) {
    if (ctx.isDue(stage.since() + stepMillis()) || !master.node().link.isOpen()) {
      cannotPause(stage, "it does not answer");
    } else if (!master.node().hello.isIdle() && ctx.isDue(stage.since() + Timings.DECISION_POLL)) {
      // Another client's pause blocks the hello, and with it all that follows on this connection.
      master.node().link.closeAll();
      master.advance(stage.reconnecting());
    }
  }

  private void awaitConnection(Draining stage) {
    if (ctx.isDue(stage.since() + stepMillis()) || master.node().link.isRefused()) {
      cannotPause(stage, "it does not answer");
    } else if (master.node().link.canSend(1)) {
      master.advance(stage.pausing(stage.since()));
      new WritePause(ctx, master).send(stage.reason().mustCatchUp());
    }
  }

  /** A node replied to a request to pause or resume writes. */
  public void answered(DataNode node, Optional<String> error) {
    if (master.failover() instanceof Draining stage
        && stage.step() == Draining.Step.PAUSE
        && node == master.node()) {
      if (error.isPresent()) {
        cannotPause(stage, error.get());
      } else {
        if (stage.reason() instanceof FailoverReason.Coordinated client) {
          ctx.answer(client.requestId(), EngineReply.OK);
        }
        master.advance(stage.paused());
        master.nodes().forEach(DataNode::scheduleInfo);
      }
      master.scheduleEvaluation();
    }
  }

  /** The master's INFO was requested after the pause, so its offset is final. */
  public void infoReceived(DataNode node) {
    if (master.failover() instanceof Draining stage
        && stage.step() == Draining.Step.REPLICA
        && stage.finalOffset() == Draining.UNKNOWN
        && node == master.node()
        && node.info().hasOffset()) {
      node.info().history().ifPresent(own -> master.advance(stage.withFinalOffset(own.offset())));
    }
  }

  private void awaitReplica(Draining stage) {
    if (master.proxies.target.isPresent()
        && stage.switchover().filter(request -> request.to().isEmpty()).isPresent()
        && ctx.isDue(stage.since() + stepMillis() / 2)) {
      new PreparedTarget(ctx, master).end(); // Another replica may have caught up.
    }
    boolean isLate = ctx.isDue(stage.since() + stepMillis());
    boolean isPaused = new WritePause(ctx, master).holdsSince(stage.since());
    boolean isProtected = new WritePause(ctx, master).protectsMaster(stage.reason());
    // At the deadline, a forced failover stops waiting for the replica that it would prefer. One
    // that has skipped a command lacks writes at any offset.
    boolean mayGoOn =
        isLate
            && !stage.reason().mustCatchUp()
            && (!isProtected
                || eligibleReplicas()
                    .anyMatch(r -> hasCaughtUp(r, stage) && !r.info().isIncomplete()));
    Optional<DataNode> target =
        new KeptNode(ctx, master).of(stage).or(new Assessor(ctx, master)::switchoverTarget);
    if (isPaused && (mayGoOn || target.filter(r -> hasCaughtUp(r, stage)).isPresent())) {
      if (target.isEmpty() || !new SyncTrial(ctx, master).begin(stage, target.get())) {
        master.advance(stage.toSelecting(ctx.now));
      }
      new WritePause(ctx, master).send(false);
    } else if (isProtected) {
      if (isLate) {
        new FailoverAbort(ctx, master).keepMaster(EventName.ABORT_SLAVE_BEHIND, whyKept(stage));
      }
    } else if (isLate || !isPaused) {
      giveUp(stage, "the replica did not catch up in time");
    }
  }

  private boolean hasCaughtUp(DataNode replica, Draining stage) {
    return hasMastersHistory(replica) && replica.info().offset() >= stage.finalOffset();
  }

  private boolean hasMastersHistory(DataNode replica) {
    Optional<String> stream = master.node().info().history().map(History::id);
    return replica.info().history().map(History::id).equals(stream);
  }

  private Stream<DataNode> eligibleReplicas() {
    SelectionContext selection = Assessor.assess(ctx, master).selection();
    return master.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(NodeSnapshots.of(master, r), selection));
  }

  private String whyKept(Draining stage) {
    Optional<DataNode> furthest =
        eligibleReplicas()
            .filter(this::hasMastersHistory)
            .max(Comparator.comparingLong(r -> r.info().offset()));
    String gap =
        furthest
            .filter(r -> stage.finalOffset() != Draining.UNKNOWN && !hasCaughtUp(r, stage))
            .map(r ->
                " (%s lacks %s bytes)"
                    .formatted(ctx.announced(r.address), stage.finalOffset() - r.info().offset()))
            .orElse("");
    return ("the master works, and no replica had all its writes after a pause of %s ms%s, so it"
            + " stays the master. Try again when a replica has caught up. To lose those writes"
            + " instead, run 'sentinel failover %s --keep %s'")
        .formatted(
            stepMillis(),
            gap,
            master.name,
            furthest.map(r -> ctx.announced(r.address).toString()).orElse("NODE"));
  }

  private void cannotPause(Draining stage, String why) {
    boolean isSwitchover = stage.switchover().isPresent();
    giveUp(stage, isSwitchover ? "the master cannot pause writes: " + why : why);
  }

  private void giveUp(Draining stage, String why) {
    new WritePause(ctx, master).lift(); // It may have taken effect despite an error or a timeout.
    if (stage.reason().mustCatchUp()) {
      new FailoverAbort(ctx, master).abort(EventName.ABORT_MASTER_TIMEOUT, why);
    } else {
      master.advance(stage.toSelecting(ctx.now));
    }
  }
}
