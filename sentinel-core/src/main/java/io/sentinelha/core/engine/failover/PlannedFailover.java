package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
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

  static long pauseMillis(WatchedPrimary primary) {
    return PrimarySettings.writePauseMillis(primary.settings.downAfterMillis());
  }

  /** A master that is silent for this long is failed over without a pause. A fork takes less. */
  private static long patienceMillis(WatchedPrimary primary) {
    return pauseMillis(primary) / 2;
  }

  private static void pause(Context ctx, WatchedPrimary primary, DataNode node, long millis) {
    if (node.link.canSend(1)) {
      boolean mustFollow =
          primary.drain() instanceof Pausing pausing && mustLoseNothing(primary, pausing);
      node.link.send(
          ctx,
          new Request.PauseWrites(millis, false, mustFollow),
          primary.settings.renamedCommands());
    }
  }

  private static boolean mustLoseNothing(WatchedPrimary primary, Pausing pausing) {
    return pausing.requestId() != 0 || primary.failover().switchover().isPresent();
  }

  /** Starts a forced failover that proceeds even if the master cannot pause writes. */
  public static void attempt(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    // A ping that is merely in flight is no reason to skip the pause.
    boolean hangs = node.link.silence(ctx.now) > patienceMillis(primary);
    if (primary.settings.failsOverAtOnce() || hangs || !node.link.canSend(1)) {
      Election.stand(ctx, primary, true);
      return;
    }
    primary.beginDrain(0);
    pause(ctx, primary, node, pauseMillis(primary));
  }

  /** Starts a forced failover that is aborted unless the master can pause writes. */
  public static void begin(Context ctx, WatchedPrimary primary, long requestId) {
    DataNode node = primary.node();
    if (primary.isDown() || !node.link.canSend(1)) {
      refuse(ctx, primary, requestId, "it cannot be reached");
      return;
    }
    primary.beginDrain(requestId);
    pause(ctx, primary, node, pauseMillis(primary));
  }

  /** Whether writes are paused and the switchover's replica has them all. The first call pauses. */
  static boolean isComplete(Context ctx, WatchedPrimary primary) {
    if (primary.drain() == WriteDrain.NONE) {
      primary.beginDrain(0);
      pause(ctx, primary, primary.node(), pauseMillis(primary));
    }
    return primary.drain() instanceof Promoting;
  }

  private static void refuse(Context ctx, WatchedPrimary primary, long requestId, String why) {
    primary.endDrain();
    if (primary.failover().switchover().isPresent()) {
      abort(ctx, primary, "the master cannot pause writes: " + why);
      return;
    }
    if (requestId == 0) {
      if (primary.isIdle()) {
        Election.stand(ctx, primary, true);
        primary.touch();
      }
      return;
    }
    ctx.answer(requestId, new Reply.Refused("NOGOODPRIMARY Primary cannot pause writes: " + why));
  }

  private static void abort(Context ctx, WatchedPrimary primary, String why) {
    if (primary.failover() instanceof Selecting) {
      Promotion.abort(ctx, primary, "-failover-abort-master-timeout", why);
      primary.touch();
    }
  }

  /** A node replied to a request to pause or resume writes. */
  public static void answered(Context ctx, DataNode node, Optional<String> error) {
    WatchedPrimary primary = node.primary;
    if (!(primary.drain() instanceof Pausing pausing) || pausing.from() != node) {
      return;
    }
    if (error.isPresent()) {
      end(ctx, primary, node); // The pause may have succeeded and only the REPLICAOF check failed.
      refuse(ctx, primary, pausing.requestId(), error.get());
      return;
    }
    boolean must = mustLoseNothing(primary, pausing);
    primary.advanceDrain(pausing.toCatchingUp(must));
    if (pausing.requestId() != 0) {
      ctx.answer(pausing.requestId(), Reply.OK);
    }
    primary.nodes().forEach(DataNode::wantInfo);
    primary.touch();
  }

  /** The master's INFO was requested after the pause, so its offset is final. */
  public static void reported(DataNode node) {
    if (node.primary.drain() instanceof CatchingUp c && c.from() == node && c.goal() < 0) {
      node.info().history().ifPresent(own -> node.primary.advanceDrain(c.withGoal(own.offset())));
    }
  }

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.drain() instanceof Pausing pausing) {
      long patience = pausing.requestId() == 0 ? patienceMillis(primary) : pauseMillis(primary);
      boolean late = deadline.due(ctx.now, pausing.since() + patience);
      if (late || !pausing.from().link.isOpen()) {
        end(ctx, primary, pausing.from()); // The pause may have taken effect anyway.
        refuse(ctx, primary, pausing.requestId(), "it does not answer");
      }
    } else if (primary.drain() instanceof CatchingUp waiting) {
      catchUp(ctx, primary, waiting, deadline);
    } else if (primary.drain() instanceof Promoting promoting) {
      hold(ctx, primary, promoting, deadline);
    }
  }

  private static void catchUp(
      Context ctx, WatchedPrimary primary, CatchingUp waiting, NextDeadline deadline) {
    boolean late = deadline.due(ctx.now, waiting.since() + pauseMillis(primary) / 2);
    boolean undisturbed =
        waiting.from() == primary.node()
            && waiting.from().link.isOpen()
            && (primary.isIdle() || primary.failover() instanceof Selecting);
    boolean isPaused = ctx.now < waiting.since() + pauseMillis(primary);
    boolean isComplete =
        isPaused && waiting.goal() >= 0 && hasEverything(ctx, primary, waiting.goal());
    if (undisturbed && (isComplete || (late && !waiting.must()))) {
      // Renew the pause: it must last until the former master is demoted.
      primary.advanceDrain(waiting.toPromoting(ctx.now));
      pause(ctx, primary, waiting.from(), pauseMillis(primary));
      if (primary.failover().switchover().isEmpty()) {
        if (primary.failover() instanceof Selecting automatic) {
          primary.advance(automatic.abort()); // The forced failover replaces it.
        }
        Election.stand(ctx, primary, true);
      }
    } else if (late || !undisturbed) {
      end(ctx, primary, waiting.from());
      if (primary.failover().switchover().isPresent()) {
        abort(ctx, primary, "the replica did not catch up in time");
      } else if (waiting.must()) {
        ctx.announce(Notices.primary(Level.WARNING, "-failover-abort-master-timeout", primary));
      } else if (primary.isIdle()) {
        Election.stand(ctx, primary, true);
      }
    }
  }

  private static boolean hasEverything(Context ctx, WatchedPrimary primary, long goal) {
    Optional<String> stream = primary.node().info().history().map(History::id);
    return Switchover.target(ctx, primary)
        .filter(
            best ->
                best.info().history().map(History::id).equals(stream)
                    && best.info().offset() >= goal)
        .isPresent();
  }

  /** Renews the pause until the former master is demoted or the failover is aborted. */
  private static void hold(
      Context ctx, WatchedPrimary primary, Promoting promoting, NextDeadline deadline) {
    boolean follows = primary.failover() instanceof Reconfiguring r && r.formerDemoted();
    if (follows || primary.isIdle()) {
      end(ctx, primary, promoting.from());
    } else if (hasLapsed(ctx, primary)) {
      Promotion.takeBack(ctx, primary);
    } else if (deadline.due(ctx.now, promoting.pausedAt() + pauseMillis(primary) / 2)) {
      primary.advanceDrain(promoting.renewed(ctx.now));
      pause(ctx, primary, promoting.from(), pauseMillis(primary));
    }
  }

  /**
   * Whether a switchover's pause expired while this supervisor was stalled, and the promotion can
   * still be undone. The master may have accepted writes that the replica lacks.
   */
  static boolean hasLapsed(Context ctx, WatchedPrimary primary) {
    return primary.failover().switchover().isPresent()
        && ServerViews.mode(primary) == ServerViews.Mode.NONE
        && !(primary.failover() instanceof Reconfiguring)
        && primary.drain() instanceof Promoting promoting
        && ctx.now >= promoting.pausedAt() + pauseMillis(primary);
  }

  /** Resumes writes, in any stage. */
  static void stop(Context ctx, WatchedPrimary primary) {
    if (primary.drain() instanceof Pausing pausing) {
      end(ctx, primary, pausing.from());
    } else if (primary.drain() instanceof CatchingUp waiting) {
      end(ctx, primary, waiting.from());
    } else if (primary.drain() instanceof Promoting promoting) {
      end(ctx, primary, promoting.from());
    }
  }

  private static void end(Context ctx, WatchedPrimary primary, DataNode from) {
    primary.endDrain();
    pause(ctx, primary, from, 0);
  }

  /** Replies to the waiting client when the master is removed. */
  public static void cancel(Context ctx, WatchedPrimary primary) {
    Switchover.failed(
        ctx, primary, primary.failover().switchover(), "the master is no longer monitored");
    if (primary.drain() instanceof Pausing pausing && pausing.requestId() != 0) {
      refuse(ctx, primary, pausing.requestId(), "the master is no longer monitored");
    }
  }
}
