package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * The leader's stage between the election and the choice, if the master may still take writes: the
 * proxies hold their clients, the master is paused, and a replica catches up.
 */
public final class MasterDrain {

  private MasterDrain() {}

  static void run(EngineContext ctx, MonitoredMaster master, Draining stage) {
    switch (stage.step()) {
      case PROXIES -> awaitProxies(ctx, master, stage);
      case PAUSE -> awaitPause(ctx, master, stage);
      case REPLICA -> awaitReplica(ctx, master, stage);
    }
  }

  private static void awaitProxies(EngineContext ctx, MonitoredMaster master, Draining stage) {
    if (stage.isReelection()) {
      // It needs no pause, but its promise interrupts the writes of a master that is serving.
      boolean isServing = !master.isDown() && ServerViews.ledBy(master, master.node()).isPresent();
      if (!isServing || ProxyCoordinator.areDrained(ctx, master)) {
        master.advance(stage.toSelecting(ctx.now));
      }
    } else if (!stage.reason().mustCatchUp() && !isWorthPausing(ctx, master)) {
      master.advance(stage.toSelecting(ctx.now));
    } else if (PromiseRound.mayInterruptMaster(ctx, master, stage, stage.began())
        && ProxyCoordinator.areDrained(ctx, master)) {
      master.advance(stage.pausing(ctx.now));
      WritePause.send(ctx, master, stage.reason().mustCatchUp());
    }
  }

  private static boolean isWorthPausing(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    // A ping that is merely in flight is no reason to skip the pause.
    return !master.settings().failsOverAtOnce()
        && node.link.silence(ctx.now) <= stepMillis(master)
        && !node.info().isReplica()
        && node.link.canSend(1);
  }

  /** Half of the pause, so that the rest suffices to renew it. A fork takes less. */
  private static long stepMillis(MonitoredMaster master) {
    return WritePause.millis(master) / 2;
  }

  private static void awaitPause(EngineContext ctx, MonitoredMaster master, Draining stage) {
    if (ctx.isDue(stage.since() + stepMillis(master)) || !master.node().link.isOpen()) {
      cannotPause(ctx, master, stage, "it does not answer");
    }
  }

  /** A node replied to a request to pause or resume writes. */
  public static void answered(
      EngineContext ctx, MonitoredMaster master, DataNode node, Optional<String> error) {
    if (master.failover() instanceof Draining stage
        && stage.step() == Draining.Step.PAUSE
        && node == master.node()) {
      if (error.isPresent()) {
        cannotPause(ctx, master, stage, error.get());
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
  public static void infoReceived(MonitoredMaster master, DataNode node) {
    if (master.failover() instanceof Draining stage
        && stage.step() == Draining.Step.REPLICA
        && stage.finalOffset() == Draining.UNKNOWN
        && node == master.node()) {
      node.info().history().ifPresent(own -> master.advance(stage.withFinalOffset(own.offset())));
    }
  }

  private static void awaitReplica(EngineContext ctx, MonitoredMaster master, Draining stage) {
    boolean isLate = ctx.isDue(stage.since() + stepMillis(master));
    boolean isPaused =
        master.node().link.isOpen() && ctx.now < stage.since() + WritePause.millis(master);
    boolean mayGoOn = isLate && !stage.reason().mustCatchUp();
    if (isPaused && (mayGoOn || hasCaughtUp(ctx, master, stage))) {
      master.advance(stage.toSelecting(ctx.now));
      WritePause.send(ctx, master, false);
    } else if (isLate || !isPaused) {
      giveUp(ctx, master, stage, "the replica did not catch up in time");
    }
  }

  private static boolean hasCaughtUp(EngineContext ctx, MonitoredMaster master, Draining stage) {
    Optional<String> stream = master.node().info().history().map(History::id);
    return SelectionContextFactory.switchoverTarget(ctx, master)
        .map(DataNode::info)
        .filter(info -> info.history().map(History::id).equals(stream))
        .filter(info -> info.offset() >= stage.finalOffset())
        .isPresent();
  }

  private static void cannotPause(
      EngineContext ctx, MonitoredMaster master, Draining stage, String why) {
    boolean isSwitchover = stage.switchover().isPresent();
    giveUp(ctx, master, stage, isSwitchover ? "the master cannot pause writes: " + why : why);
  }

  private static void giveUp(
      EngineContext ctx, MonitoredMaster master, Draining stage, String why) {
    WritePause.lift(master); // It may have taken effect despite an error or a timeout.
    if (stage.reason().mustCatchUp()) {
      FailoverAbort.abort(ctx, master, EventName.ABORT_MASTER_TIMEOUT, why);
    } else {
      master.advance(stage.toSelecting(ctx.now));
    }
  }
}
