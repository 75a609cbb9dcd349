package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.SelectionContext.MasterState;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds the {@link SelectionContext} of a group from the engine's state. */
public final class SelectionContextFactory {

  private SelectionContextFactory() {}

  /** The replica that would be promoted now; empty if none is eligible. */
  public static Optional<DataNode> bestReplica(EngineContext ctx, MonitoredMaster master) {
    SelectionContext c = of(ctx, master);
    return ReplicaSelection.best(c.replicas(), c).flatMap(best -> master.replica(best.address()));
  }

  /** The group at this moment. */
  public static SelectionContext of(EngineContext ctx, MonitoredMaster master) {
    return of(ctx, master, master.node().link.isRefused());
  }

  /** The group as a failover would find it: a master that is up is assumed to have crashed. */
  public static SelectionContext atFailover(EngineContext ctx, MonitoredMaster master) {
    return of(ctx, master, master.node().link.isRefused() || !master.isDown());
  }

  private static SelectionContext of(EngineContext ctx, MonitoredMaster master, boolean isGone) {
    boolean offsetFirst = master.settings.offsetFirst() || master.settings.isLossless();
    SelectionContext usual = capture(ctx, master, isGone, offsetFirst);
    return wouldLoseWrites(master, usual) ? capture(ctx, master, isGone, true) : usual;
  }

  private static SelectionContext capture(
      EngineContext ctx, MonitoredMaster primary, boolean isGone, boolean offsetFirst) {
    NodeSnapshot master = NodeSnapshot.of(primary.node());
    List<NodeSnapshot> replicas = primary.replicas().stream().map(NodeSnapshot::of).toList();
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
        ctx.tuning.of(TunablePeriod.PING_PERIOD),
        ctx.tuning.of(TunablePeriod.INFO_PERIOD),
        lost.or(
            () ->
                beforeLoading.or(master.info()::history).map(own -> latest(own, master, replicas))),
        primary.node().offsets(),
        offsetFirst,
        byRank,
        byRank ? ServerViews.eligibleIds(primary) : Set.of());
  }

  /** The master may have begun a new history since its last INFO; its replicas then report it. */
  private static History latest(
      History reported, NodeSnapshot master, List<NodeSnapshot> replicas) {
    return replicas.stream()
        .filter(r -> !r.isDown() && r.wasLinkedTo(master.address()))
        .flatMap(r -> r.info().history().stream())
        .filter(h -> h.previousId().equals(reported.id()))
        .max(Comparator.comparingLong(History::offset))
        .orElse(reported);
  }

  /** Whether the usual choice in a planned failover lacks writes that it can no longer receive. */
  private static boolean wouldLoseWrites(MonitoredMaster master, SelectionContext usual) {
    return master.drain() != WriteDrain.NONE
        && ReplicaSelection.best(usual.replicas(), usual)
            .filter(
                best ->
                    !best.info().replicationUp() || master.drain() instanceof WriteDrain.Promoting)
            .filter(
                best ->
                    usual.replicas().stream()
                        .anyMatch(r -> r.info().replicationUp() && r.offset() > best.offset()))
            .isPresent();
  }
}
