package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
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
public record SelectionContextFactory(EngineContext ctx, MonitoredMaster master) {

  /** The replica that would be promoted now; empty if none is eligible. */
  public Optional<DataNode> bestReplica() {
    return best(current());
  }

  /** The replica that SENTINEL FAILOVER would promote now. */
  public Optional<DataNode> bestIfForced() {
    return best(create(occasion(true)));
  }

  private Optional<DataNode> best(SelectionContext c) {
    return ReplicaSelection.best(c.replicas(), c).flatMap(best -> master.replica(best.address()));
  }

  /** The group at this moment. */
  public SelectionContext current() {
    boolean isForced = master.activeFailover().filter(Failover.Active::forced).isPresent();
    return create(occasion(isForced));
  }

  /** The group as a failover would find it: a master that is up is assumed to have crashed. */
  public SelectionContext atFailover() {
    return create(Occasion.OUTAGE);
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

  private SelectionContext create(Occasion occasion) {
    boolean offsetFirst = master.settings().offsetFirst() || master.settings().isLossless();
    SelectionContext usual = capture(occasion, offsetFirst);
    return wouldLoseWrites(usual) ? capture(occasion, true) : usual;
  }

  private SelectionContext capture(Occasion occasion, boolean offsetFirst) {
    NodeSnapshot current = NodeSnapshot.of(master, master.node());
    List<NodeSnapshot> replicas =
        master.replicas().stream().map(node -> NodeSnapshot.of(master, node)).toList();
    boolean byRank = Fencing.changesViews(master);
    NodeData groupData = groupData(current, replicas);
    return new SelectionContext(
        ctx.now,
        occasion,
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

  private NodeData groupData(NodeSnapshot current, List<NodeSnapshot> replicas) {
    boolean hasLostData = master.topology.hasLostData();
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
    SelectionContext selection = current();
    Optional<Endpoint> to = master.failover().switchover().flatMap(SwitchoverRequest::to);
    return to.isEmpty()
        ? bestReplica()
        : to.flatMap(master::replica)
            .filter(r -> ReplicaSelection.isEligible(NodeSnapshot.of(master, r), selection));
  }
}
