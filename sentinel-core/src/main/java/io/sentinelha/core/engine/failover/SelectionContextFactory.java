package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.SelectionContext.MasterState;
import io.sentinelha.core.engine.failover.SelectionContext.Occasion;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the {@link SelectionContext} of a group from the engine's state. */
public final class SelectionContextFactory {

  private SelectionContextFactory() {}

  /** The replica that would be promoted now; empty if none is eligible. */
  public static Optional<DataNode> bestReplica(EngineContext ctx, MonitoredMaster master) {
    return best(master, of(ctx, master));
  }

  /** The replica that SENTINEL FAILOVER would promote now. */
  public static Optional<DataNode> bestIfForced(EngineContext ctx, MonitoredMaster master) {
    return best(master, of(ctx, master, occasion(master, true), master.node().link.isRefused()));
  }

  private static Optional<DataNode> best(MonitoredMaster master, SelectionContext c) {
    return ReplicaSelection.best(c.replicas(), c).flatMap(best -> master.replica(best.address()));
  }

  /** The group at this moment. */
  public static SelectionContext of(EngineContext ctx, MonitoredMaster master) {
    boolean isForced = master.activeFailover().filter(Failover.Active::forced).isPresent();
    return of(ctx, master, occasion(master, isForced), master.node().link.isRefused());
  }

  /** The group as a failover would find it: a master that is up is assumed to have crashed. */
  public static SelectionContext atFailover(EngineContext ctx, MonitoredMaster master) {
    return of(ctx, master, Occasion.OUTAGE, master.node().link.isRefused() || !master.isDown());
  }

  private static Occasion occasion(MonitoredMaster master, boolean isForced) {
    if (master.failover().planned().isPresent() && !master.isDown()) {
      return Occasion.PLANNED;
    }
    if (isForced && master.failover().planned().isEmpty() && master.isUnusable()) {
      return Occasion.FORCED;
    }
    return master.isDown() ? Occasion.OUTAGE : Occasion.PLANNED;
  }

  private static SelectionContext of(
      EngineContext ctx, MonitoredMaster master, Occasion occasion, boolean isGone) {
    boolean offsetFirst = master.settings().offsetFirst() || master.settings().isLossless();
    SelectionContext usual = capture(ctx, master, occasion, isGone, offsetFirst);
    return wouldLoseWrites(master, usual) ? capture(ctx, master, occasion, isGone, true) : usual;
  }

  private static SelectionContext capture(
      EngineContext ctx,
      MonitoredMaster group,
      Occasion occasion,
      boolean isGone,
      boolean offsetFirst) {
    NodeSnapshot master = NodeSnapshot.of(group, group.node());
    List<NodeSnapshot> replicas =
        group.replicas().stream().map(node -> NodeSnapshot.of(group, node)).toList();
    boolean byRank = Fencing.changesViews(group);
    return new SelectionContext(
        ctx.now,
        occasion,
        master,
        new MasterState(isGone, group.writeRefusal.excusedMillis(group.settings(), ctx.now)),
        replicas,
        group.settings(),
        ctx.tuning.of(TunablePeriod.PING_PERIOD),
        ctx.tuning.of(TunablePeriod.INFO_PERIOD),
        groupData(group, master, replicas),
        byRank || group.settings().isLossless()
            ? Optional.empty()
            : adopted(group).map(node -> node.address),
        group.node().offsets(),
        offsetFirst,
        byRank,
        byRank ? ServerViews.eligibleIds(group) : Set.of());
  }

  private static NodeData groupData(
      MonitoredMaster group, NodeSnapshot master, List<NodeSnapshot> replicas) {
    boolean hasLostData = group.topology.hasLostData();
    NodeData seen = hasLostData ? group.node().restartTracker.before() : master.data();
    Stream<NodeSnapshot> others =
        replicas.stream()
            .filter(r -> !r.isDown() && r.data().history().isPresent())
            .filter(
                r -> group.replica(r.address()).filter(group.topology::hasUnrelatedData).isEmpty());
    if (seen.history().isEmpty()) {
      // The replicas are the only witnesses. One that has synced from an emptied master is none.
      return others
          .filter(r -> r.isReplica() || r.data().inheritedOffset() > 0)
          .filter(r -> !r.data().hasIdOf(master.data()))
          .max(
              Comparator.<NodeSnapshot, Boolean>comparing(r -> r.wasLinkedTo(master.address()))
                  .thenComparing(NodeSnapshot::isReplica)
                  .thenComparingLong(NodeSnapshot::offset))
          .map(NodeSnapshot::data)
          .orElse(seen);
    }
    // The master may have begun a new history since its last INFO; its replicas then report it.
    List<NodeData> later =
        others
            .filter(
                r ->
                    !hasLostData
                        && r.wasLinkedTo(master.address())
                        && r.info().linkedUntil() >= master.info().receivedAt())
            .map(NodeSnapshot::data)
            .toList();
    boolean isConfirmed = later.stream().anyMatch(seen::hasIdOf);
    return later.stream()
        .filter(data -> data.progressIn(seen).isPresent() ? seen.continuesIn(data) : !isConfirmed)
        .max(Comparator.comparingLong(NodeData::offset))
        .orElse(seen);
  }

  /**
   * The node that an operator has made the master: the master replicates from it, or else is
   * unreachable while all other replicas do. An empty one does not count until it has been copied.
   */
  private static Optional<DataNode> adopted(MonitoredMaster group) {
    if (group.replicas().stream().allMatch(r -> r.info().isReplica())) {
      return Optional.empty();
    }
    List<DataNode> followers =
        group.answers() || !group.isDown()
            ? List.of(group.node())
            : group.replicas().stream()
                .filter(r -> r.isReachable() && r.info().isReplica())
                .toList();
    List<Optional<DataNode>> roots =
        followers.stream().map(node -> root(group, node)).distinct().toList();
    return (roots.size() == 1 ? roots.get(0) : Optional.<DataNode>empty())
        .filter(root -> root != group.node() && root.isReachable())
        .filter(root -> followers.stream().noneMatch(node -> node.hasKeysUnlike(root)));
  }

  /** The master at the end of a node's chain of replicas; empty for a cycle or an outside one. */
  private static Optional<DataNode> root(MonitoredMaster master, DataNode start) {
    return Optional.of(master.topology.lastInChain(start)).filter(n -> !n.info().isReplica());
  }

  /** Whether the usual choice in a planned failover lacks writes that it can no longer receive. */
  private static boolean wouldLoseWrites(MonitoredMaster master, SelectionContext usual) {
    return master.node().isDrained()
        && ReplicaSelection.best(usual.replicas(), usual)
            .filter(best -> !best.info().replicationUp() || master.hasDrained())
            .filter(
                best ->
                    usual.replicas().stream()
                        .anyMatch(r -> r.info().replicationUp() && r.offset() > best.offset()))
            .isPresent();
  }

  /** The replica to promote: the requested one, or else the best. */
  static Optional<DataNode> switchoverTarget(EngineContext ctx, MonitoredMaster master) {
    SelectionContext selection = of(ctx, master);
    Optional<Endpoint> to = master.failover().switchover().flatMap(SwitchoverRequest::to);
    return to.isEmpty()
        ? bestReplica(ctx, master)
        : to.flatMap(master::replica)
            .filter(r -> ReplicaSelection.isEligible(NodeSnapshot.of(master, r), selection));
  }
}
