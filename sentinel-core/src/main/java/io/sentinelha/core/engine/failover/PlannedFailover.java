package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.WriteDrain;
import io.sentinelha.core.engine.model.WriteDrain.AwaitingProxies;
import io.sentinelha.core.engine.model.WriteDrain.CatchingUp;
import io.sentinelha.core.engine.model.WriteDrain.Pausing;
import io.sentinelha.core.engine.model.WriteDrain.Promoting;
import java.util.Optional;

/**
 * Pauses the master's writes for a forced failover or a switchover and waits for the replica to
 * catch up, through the stages of {@link WriteDrain}.
 */
public final class PlannedFailover {

  private PlannedFailover() {}

  /** A master that is silent for this long is failed over without a pause. A fork takes less. */
  private static long pauseTimeoutMillis(MonitoredMaster master) {
    return WritePause.millis(master) / 2;
  }

  /** Starts a forced failover that proceeds even if the master cannot pause writes. */
  public static void attempt(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    // A ping that is merely in flight is no reason to skip the pause.
    boolean hangs = node.link.silence(ctx.now) > pauseTimeoutMillis(master);
    if (master.settings.failsOverAtOnce()
        || hangs
        || node.info().isReplica()
        || !node.link.canSend(1)) {
      Candidacy.start(ctx, master, new FailoverReason.Forced());
      return;
    }
    start(ctx, master, 0);
  }

  /** Starts a forced failover that is aborted unless the master can pause writes. */
  public static void begin(EngineContext ctx, MonitoredMaster master, long requestId) {
    DataNode node = master.node();
    if (master.isDown() || !node.link.canSend(1)) {
      refuse(ctx, master, requestId, "it cannot be reached");
      return;
    }
    start(ctx, master, requestId);
  }

  private static void start(EngineContext ctx, MonitoredMaster master, long requestId) {
    if (ProxyCoordinator.areDrained(ctx, master)) {
      master.beginDrain(requestId);
      WritePause.pause(ctx, master, master.node(), WritePause.millis(master));
    } else {
      master.awaitProxies(requestId);
    }
  }

  private static void resume(EngineContext ctx, MonitoredMaster master, AwaitingProxies waiting) {
    master.endDrain();
    if (waiting.from() == master.node()) {
      start(ctx, master, waiting.requestId());
    } else if (waiting.requestId() != 0) {
      refuse(ctx, master, waiting.requestId(), "it has been replaced");
    }
  }

  /** Whether writes are paused and the switchover's replica has them all. The first call pauses. */
  static boolean isComplete(EngineContext ctx, MonitoredMaster master) {
    if (!master.isDraining()) {
      start(ctx, master, 0);
    }
    return master.drain() instanceof Promoting;
  }

  private static void refuse(
      EngineContext ctx, MonitoredMaster master, long requestId, String why) {
    master.endDrain();
    if (master.failover().planned().isPresent()) {
      abort(ctx, master, "the master cannot pause writes: " + why);
      return;
    }
    if (requestId == 0) {
      if (master.isIdle()) {
        Candidacy.start(ctx, master, new FailoverReason.Forced());
        master.scheduleEvaluation();
      }
      return;
    }
    ctx.answer(
        requestId, new EngineReply.Refused("NOGOODPRIMARY Primary cannot pause writes: " + why));
  }

  private static void abort(EngineContext ctx, MonitoredMaster master, String why) {
    if (master.failover() instanceof Selecting) {
      FailoverAbort.abort(ctx, master, EventName.ABORT_MASTER_TIMEOUT, why);
      master.scheduleEvaluation();
    }
  }

  /** A node replied to a request to pause or resume writes. */
  public static void answered(
      EngineContext ctx, MonitoredMaster master, DataNode node, Optional<String> error) {
    if (!(master.drain() instanceof Pausing pausing) || pausing.from() != node) {
      return;
    }
    if (error.isPresent()) {
      WritePause.end(
          ctx, master, node); // The pause may have succeeded and only the REPLICAOF check failed.
      refuse(ctx, master, pausing.requestId(), error.get());
      return;
    }
    boolean must = WritePause.mustLoseNothing(master, pausing);
    master.advanceDrain(pausing.toCatchingUp(must));
    if (pausing.requestId() != 0) {
      ctx.answer(pausing.requestId(), EngineReply.OK);
    }
    master.nodes().forEach(DataNode::scheduleInfo);
    master.scheduleEvaluation();
  }

  /** The master's INFO was requested after the pause, so its offset is final. */
  public static void infoReceived(MonitoredMaster master, DataNode node) {
    if (master.drain() instanceof CatchingUp c && c.from() == node && c.targetOffset() < 0) {
      node.info().history().ifPresent(own -> master.advanceDrain(c.withGoal(own.offset())));
    }
  }

  public static void run(EngineContext ctx, MonitoredMaster master, NextDeadline deadline) {
    if (master.drain() instanceof AwaitingProxies waiting) {
      resume(ctx, master, waiting);
    }
    if (master.drain() instanceof Pausing pausing) {
      long timeout =
          pausing.requestId() == 0 ? pauseTimeoutMillis(master) : WritePause.millis(master);
      boolean late = deadline.due(ctx.now, pausing.since() + timeout);
      if (late || !pausing.from().link.isOpen()) {
        WritePause.end(ctx, master, pausing.from()); // The pause may have taken effect anyway.
        refuse(ctx, master, pausing.requestId(), "it does not answer");
      }
    } else if (master.drain() instanceof CatchingUp waiting) {
      catchUp(ctx, master, waiting, deadline);
    } else if (master.drain() instanceof Promoting promoting) {
      renewPause(ctx, master, promoting, deadline);
    }
  }

  private static void catchUp(
      EngineContext ctx, MonitoredMaster master, CatchingUp waiting, NextDeadline deadline) {
    boolean late = deadline.due(ctx.now, waiting.since() + WritePause.millis(master) / 2);
    boolean undisturbed =
        waiting.from() == master.node()
            && waiting.from().link.isOpen()
            && (master.isIdle() || master.failover() instanceof Selecting);
    boolean isPaused = ctx.now < waiting.since() + WritePause.millis(master);
    boolean isComplete =
        isPaused
            && waiting.targetOffset() >= 0
            && hasEverything(ctx, master, waiting.targetOffset());
    if (undisturbed && (isComplete || (late && !waiting.mustCatchUp()))) {
      // Renew the pause: it must last until the former master is demoted.
      master.advanceDrain(waiting.toPromoting(ctx.now));
      WritePause.pause(ctx, master, waiting.from(), WritePause.millis(master));
      if (master.failover().planned().isEmpty()) {
        if (master.failover() instanceof Selecting automatic) {
          master.advance(automatic.abort()); // The forced failover replaces it.
        }
        Candidacy.start(ctx, master, new FailoverReason.Forced());
      }
    } else if (late || !undisturbed) {
      WritePause.end(ctx, master, waiting.from());
      if (master.failover().planned().isPresent()) {
        abort(ctx, master, "the replica did not catch up in time");
      } else if (waiting.mustCatchUp()) {
        master.events.publish(EventName.ABORT_MASTER_TIMEOUT);
      } else if (master.isIdle()) {
        Candidacy.start(ctx, master, new FailoverReason.Forced());
      }
    }
  }

  private static boolean hasEverything(EngineContext ctx, MonitoredMaster master, long goal) {

    return SelectionContextFactory.switchoverTarget(ctx, master)
        .filter(
            best ->
                best.info()
                        .history()
                        .map(History::id)
                        .equals(master.node().info().history().map(History::id))
                    && best.info().offset() >= goal)
        .isPresent();
  }

  /** Renews the pause until the former master is demoted or the failover is aborted. */
  private static void renewPause(
      EngineContext ctx, MonitoredMaster master, Promoting promoting, NextDeadline deadline) {
    boolean follows = master.failover() instanceof Reconfiguring r && r.formerDemoted();
    if (follows || master.isIdle()) {
      WritePause.end(ctx, master, promoting.from());
    } else if (WritePause.hasExpired(ctx, master)) {
      FailoverAbort.undo(ctx, master);
    } else if (deadline.due(ctx.now, promoting.pausedAt() + WritePause.millis(master) / 2)) {
      master.advanceDrain(promoting.renewed(ctx.now));
      WritePause.pause(ctx, master, promoting.from(), WritePause.millis(master));
    }
  }

  /** Replies to the waiting client when the master is removed. */
  public static void cancel(EngineContext ctx, MonitoredMaster master) {
    FailoverAbort.switchoverFailed(
        ctx, master, master.failover().switchover(), "the master is no longer monitored");
    if (master.drain() instanceof Pausing pausing && pausing.requestId() != 0) {
      refuse(ctx, master, pausing.requestId(), "the master is no longer monitored");
    } else if (master.drain() instanceof AwaitingProxies waiting && waiting.requestId() != 0) {
      refuse(ctx, master, waiting.requestId(), "the master is no longer monitored");
    }
  }
}
