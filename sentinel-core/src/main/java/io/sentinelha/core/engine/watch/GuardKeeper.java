package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;

/**
 * Enforces the guard: reads the master's min-replicas settings every second, corrects them, and
 * publishes an event when the master refuses writes for lack of good replicas.
 */
public final class GuardKeeper {

  private static final long PERIOD_MILLIS = 1_000;

  private GuardKeeper() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    for (DataNode node :
        primary.settings.isLossless() ? primary.nodes() : List.of(primary.node())) {
      long readAt = node.guardPoll().readAt();
      long period = node == primary.node() ? PERIOD_MILLIS : ctx.tuning.of(Period.INFO_PERIOD);
      if (applies(primary, node)
          && !node.guardPoll().inFlight()
          && node.link.canSend(1)
          && (readAt == Times.NEVER || deadline.due(ctx.now, readAt + period))) {
        node.guardRequested(ctx.now);
        node.link.send(ctx, new Request.ReadGuard(), primary.settings.renamedCommands());
      }
    }
  }

  /** A bundled replica confirms writes of a lossless group only if it has sync-replicas itself. */
  private static boolean applies(WatchedPrimary primary, DataNode node) {
    return primary.settings.enforcedGuard().isOn()
        && primary.isIdle()
        && (node == primary.node()
            ? node.role().reported() == Role.PRIMARY
            : primary.settings.isLossless()
                && node.info().report().isPresent()
                && !primary.hasLostToAnother(node));
  }

  /** Corrects the settings that a node has reported, if they differ from the guard. */
  public static void read(Context ctx, WatchedPrimary primary, DataNode node, Guard found) {
    Guard wanted = primary.settings.enforcedGuard();
    if (!applies(primary, node) || wanted.isMetBy(found) || ctx.tilt.isActive()) {
      return;
    }
    if (node.guardPoll().fixedAt() != Times.NEVER
        && ctx.now < node.guardPoll().fixedAt() + PERIOD_MILLIS) {
      return; // The last correction had no effect; retry at most once per period.
    }
    node.link.send(ctx, new Request.SetGuard(wanted), primary.settings.renamedCommands());
    node.guardFixed(ctx.now);
    String change =
        " min-replicas-to-write "
            + found.minReplicas()
            + " -> "
            + wanted.minReplicas()
            + " min-replicas-max-lag "
            + found.maxLagSeconds()
            + " -> "
            + wanted.maxLagSeconds()
            + (wanted.isSynchronous()
                ? " sync-replicas " + found.syncReplicas() + " -> " + wanted.syncReplicas()
                : "")
            + (wanted.syncReads() && !found.syncReads() ? " sync-reads no -> yes" : "");
    ctx.announce(Notices.node(Level.WARNING, "+guard-fix", primary, node, change));
  }

  /** Applies the number of good replicas in the master's INFO. */
  static void reported(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    Guard guard = primary.settings.enforcedGuard();
    primary.writeRefusal = primary.writeRefusal.updatedBy(node.info());
    if (guard.isOn() && node.info().goodReplicas() < 0) {
      return;
    }
    boolean unsatisfied = guard.isOn() && node.info().goodReplicas() < guard.minReplicas();
    if (unsatisfied != primary.guardUnsatisfied) {
      primary.guardUnsatisfied = unsatisfied;
      String event = unsatisfied ? "+guard-unsatisfied" : "-guard-unsatisfied";
      String figures = " good-replicas " + node.info().goodReplicas() + "/" + guard.minReplicas();
      ctx.announce(Notices.primary(Level.WARNING, event, primary, figures));
    }
  }
}
