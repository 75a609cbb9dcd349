package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Assessment;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.ReplicaSummary;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.SelectionContext.Occasion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Computes the {@link Assessment} of a group from the engine's state. */
public record Assessor(EngineContext ctx, MonitoredMaster master) {

  public static Assessment assess(EngineContext ctx, MonitoredMaster master) {
    return master.assessment(new Assessor(ctx, master)::compute);
  }

  private Assessment compute() {
    boolean hasLostData = master.topology.hasLostData();
    SelectionContext selection =
        capture(hasLostData, master.settings().offsetFirst() || master.settings().isLossless());
    if (wouldLoseWrites(selection)) {
      selection = capture(hasLostData, true);
    }
    return new Assessment(
        selection,
        hasLostData,
        best(selection),
        new WaitReasons(ctx, master).reason(selection, hasLostData));
  }

  /** The replica that SENTINEL FAILOVER would promote now. */
  Optional<DataNode> bestIfForced() {
    return best(assess(ctx, master).selection().on(occasion(true)));
  }

  private Optional<DataNode> best(SelectionContext c) {
    return ReplicaSelection.best(c.replicas(), c).flatMap(best -> master.replica(best.address()));
  }

  private Occasion occasion(boolean isForced) {
    if (master.failover().planned().isPresent() && !master.isDown()) {
      return Occasion.PLANNED;
    }
    if (isForced && master.failover().planned().isEmpty() && master.isUnusable()) {
      return Occasion.FORCED;
    }
    return master.isDown() ? Occasion.OUTAGE : Occasion.PLANNED;
  }

  private SelectionContext capture(boolean hasLostData, boolean offsetFirst) {
    NodeSnapshot current = NodeSnapshots.of(master, master.node());
    List<NodeSnapshot> replicas =
        master.replicas().stream().map(node -> NodeSnapshots.of(master, node)).toList();
    boolean byRank = Fencing.changesViews(master);
    NodeData groupData = groupData(current, replicas, hasLostData);
    return new SelectionContext(
        ctx.now,
        occasion(master.activeFailover().filter(Failover.Active::forced).isPresent()),
        current,
        master.writeRefusal.excusedMillis(master.settings(), ctx.now),
        replicas,
        master.settings(),
        ctx.tuning.of(TunablePeriod.PING_PERIOD),
        ctx.tuning.of(TunablePeriod.INFO_PERIOD),
        groupData,
        byRank ? Optional.empty() : master.followedNode().map(node -> node.address),
        master.node().offsets(),
        offsetFirst,
        byRank,
        byRank ? ServerViews.eligibleIds(master) : Set.of(),
        ReplicaSummary.of(replicas, groupData, byRank));
  }

  private NodeData groupData(
      NodeSnapshot current, List<NodeSnapshot> replicas, boolean hasLostData) {
    NodeData seen = hasLostData ? master.node().restartTracker.before() : current.data();

    Stream<NodeSnapshot> others =
        replicas.stream()
            .filter(r -> !r.isDown() && r.data().history().isPresent())
            .filter(r -> !r.isUnrelated());
    if (seen.history().isEmpty()) {
      // The replicas are the only witnesses. One that has synced from an emptied master is none.
      return others
          .filter(r -> r.isReplica() || r.data().inheritedOffset() > 0)
          .filter(r -> !r.data().hasIdOf(current.data()))
          .max(
              Comparator.<NodeSnapshot, Boolean>comparing(r -> r.wasLinkedTo(current.address()))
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
                        && r.wasLinkedTo(current.address())
                        && r.info().linkedUntil() >= current.info().receivedAt())
            .filter(r -> r.data().progressIn(seen).isPresent() || hasSyncedSinceRepointed(r))
            .map(NodeSnapshot::data)
            .toList();
    boolean isConfirmed = later.stream().anyMatch(seen::hasIdOf);
    return later.stream()
        .filter(data -> data.progressIn(seen).isPresent() ? seen.continuesIn(data) : !isConfirmed)
        .max(Comparator.comparingLong(NodeData::offset))
        .orElse(seen);
  }

  private boolean hasSyncedSinceRepointed(NodeSnapshot replica) {
    return master.replica(replica.address()).filter(DataNode::wasLinkedSinceRepointed).isPresent();
  }

  /** Whether the usual choice in a planned failover lacks writes that it can no longer receive. */
  private boolean wouldLoseWrites(SelectionContext usual) {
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
  Optional<DataNode> switchoverTarget() {
    Assessment group = assess(ctx, master);
    Optional<Endpoint> to = master.failover().switchover().flatMap(SwitchoverRequest::to);
    return to.isEmpty()
        ? group.best()
        : to.flatMap(master::replica)
            .filter(
                r -> ReplicaSelection.isEligible(NodeSnapshots.of(master, r), group.selection()));
  }
}
