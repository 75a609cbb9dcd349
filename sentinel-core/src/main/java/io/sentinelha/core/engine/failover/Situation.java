package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.failover.SelectionContext.MasterState;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds the {@link SelectionContext} of a group from the engine's state. */
public final class Situation {

  private Situation() {}

  /** The replica that would be promoted now; empty if none is eligible. */
  public static Optional<DataNode> bestReplica(Context ctx, WatchedPrimary primary) {
    SelectionContext c = of(ctx, primary);
    return ReplicaSelection.best(c.replicas(), c).flatMap(best -> primary.replica(best.address()));
  }

  /** The group at this moment. */
  public static SelectionContext of(Context ctx, WatchedPrimary primary) {
    return of(ctx, primary, primary.node().link.isRefused());
  }

  /** The group as a failover would find it: a master that is up is assumed to have crashed. */
  public static SelectionContext atFailover(Context ctx, WatchedPrimary primary) {
    return of(ctx, primary, primary.node().link.isRefused() || !primary.isDown());
  }

  private static SelectionContext of(Context ctx, WatchedPrimary primary, boolean isGone) {
    boolean offsetFirst = primary.settings.offsetFirst() || primary.settings.isLossless();
    SelectionContext usual = capture(ctx, primary, isGone, offsetFirst);
    return wouldLoseWrites(primary, usual) ? capture(ctx, primary, isGone, true) : usual;
  }

  private static SelectionContext capture(
      Context ctx, WatchedPrimary primary, boolean isGone, boolean offsetFirst) {
    NodeReport master = NodeReport.of(primary.node());
    List<NodeReport> replicas = primary.replicas().stream().map(NodeReport::of).toList();
    boolean byRank = ServerViews.mode(primary) != ServerViews.Mode.NONE;
    // A replica that has synced from the restarted master has lost the same data.
    Optional<History> lost = primary.node().restartTracker.lost(primary);
    // While a master loads, its INFO has a new replication ID that says nothing about its data.
    Optional<History> beforeLoading =
        primary.node().restartTracker.before().filter(any -> master.info().isLoading());
    return new SelectionContext(
        ctx.now,
        master,
        new MasterState(
            isGone,
            lost.isPresent(),
            IsolatedMaster.isConfirmed(primary),
            IsolatedMaster.excusedMillis(ctx, primary)),
        replicas,
        primary.settings,
        ctx.tuning.of(Period.PING_PERIOD),
        ctx.tuning.of(Period.INFO_PERIOD),
        lost.or(
            () ->
                beforeLoading.or(master.info()::history).map(own -> latest(own, master, replicas))),
        primary.node().offsets(),
        offsetFirst,
        byRank,
        byRank ? ServerViews.eligibleIds(primary) : Set.of());
  }

  /** The master may have begun a new history since its last INFO; its replicas then report it. */
  private static History latest(History reported, NodeReport master, List<NodeReport> replicas) {
    return replicas.stream()
        .filter(r -> !r.isDown() && r.wasLinkedTo(master.address()))
        .flatMap(r -> r.info().history().stream())
        .filter(h -> h.previousId().equals(reported.id()))
        .max(Comparator.comparingLong(History::offset))
        .orElse(reported);
  }

  /** Whether the usual choice in a planned failover lacks writes that it can no longer receive. */
  private static boolean wouldLoseWrites(WatchedPrimary primary, SelectionContext usual) {
    return primary.drain() != WriteDrain.NONE
        && ReplicaSelection.best(usual.replicas(), usual)
            .filter(
                best ->
                    !best.info().replicationUp() || primary.drain() instanceof WriteDrain.Promoting)
            .filter(
                best ->
                    usual.replicas().stream()
                        .anyMatch(r -> r.info().replicationUp() && r.offset() > best.offset()))
            .isPresent();
  }
}
