package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Assessment;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverProtocol;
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
import java.util.stream.Stream;

/**
 * Computes the {@link Assessment} of a group from the engine's state. A test that a comment names
 * has the scenario of that condition.
 */
public record Assessor(EngineContext ctx, MonitoredMaster master) {

  public static Assessment assess(EngineContext ctx, MonitoredMaster master) {
    return master.assessment(new Assessor(ctx, master)::compute);
  }

  /** Only the {@link Assessment#selection}, for a report that needs no conclusions. */
  public static SelectionContext selection(EngineContext ctx, MonitoredMaster master) {
    return new Assessor(ctx, master).selection(master.topology.hasLostData());
  }

  private Assessment compute() {
    boolean hasLostData = master.topology.hasLostData();
    SelectionContext selection = selection(hasLostData);
    return new Assessment(
        selection,
        hasLostData,
        () -> best(selection),
        new WaitReasons(ctx, master).reason(selection, hasLostData));
  }

  private SelectionContext selection(boolean hasLostData) {
    SelectionContext selection =
        capture(hasLostData, master.settings().offsetFirst() || master.settings().isLossless());
    // In a planned failover, the replica of the best priority has lost its link, and another has
    // all writes. The master is paused, so the offsets are final and decide instead.
    // UnusualServerSetupTest.aSwitchoverTakesTheReplicaThatHasAllWritesAndNeedsNoConfigCommand
    return wouldLoseWrites(selection) ? capture(hasLostData, true) : selection;
  }

  /** The replica that SENTINEL FAILOVER would promote now. */
  public Optional<DataNode> bestIfForced() {
    return best(assess(ctx, master).selection().on(occasion(true)));
  }

  private Optional<DataNode> best(SelectionContext c) {
    return bestReady(c)
        .or(() -> ReplicaSelection.best(c.replicas(), c))
        .flatMap(best -> master.replica(best.address()));
  }

  /** StockFilesTest.aSwitchoverPassesOverAnIncompleteFile */
  private Optional<NodeSnapshot> bestReady(SelectionContext c) {
    if (c.occasion() != Occasion.PLANNED) {
      return Optional.empty();
    }
    FailoverProtocol protocol = master.protocol();
    return ReplicaSelection.best(
        c.replicas().stream()
            .filter(r -> master.replica(r.address()).map(protocol::isReadyToTakeOver).orElse(true))
            .toList(),
        c);
  }

  private Occasion occasion(boolean isForced) {
    if (master.failover().planned().isPresent() && !master.isDown()) {
      return Occasion.PLANNED;
    }
    // An operator ends an outage with a replica that the rules exclude. While the master works, the
    // same command gets no such licence, because it would only lose data.
    // FailoverDelayTest.anOperatorPromotesAReplicaThatLostItsMasterLongBeforeTheSupervisorsStarted
    if (isForced && master.failover().planned().isEmpty() && master.isUnusable()) {
      return Occasion.FORCED;
    }
    return master.isDown() ? Occasion.OUTAGE : Occasion.PLANNED;
  }

  private SelectionContext capture(boolean hasLostData, boolean offsetFirst) {
    NodeSnapshot current = NodeSnapshots.of(master, master.node());
    List<NodeSnapshot> replicas =
        master.replicas().stream().map(node -> NodeSnapshots.of(master, node)).toList();
    FailoverProtocol protocol = master.protocol();
    boolean byRank = protocol.hasRanks();
    NodeData groupData = groupData(current, replicas, hasLostData);
    return new SelectionContext(
        ctx.now,
        occasion(master.activeFailover().filter(Failover.Active::forced).isPresent()),
        current,
        excusedMillis(hasLostData),
        replicas,
        master.settings(),
        ctx.tuning.of(TunablePeriod.PING_PERIOD),
        ctx.tuning.of(TunablePeriod.INFO_PERIOD),
        groupData,
        byRank ? Optional.empty() : master.followedNode().map(node -> node.address),
        master.node().offsets(),
        offsetFirst,
        byRank,
        protocol.eligibleIds(),
        ReplicaSummary.of(replicas, groupData, byRank));
  }

  /**
   * While a standby's source is down, so are all replication links of the standby. And a replica
   * with more data than a restarted master is better than that master, however long it has waited.
   */
  private long excusedMillis(boolean hasLostData) {
    return master.mode.followsSource() || hasLostData
        ? Long.MAX_VALUE / 2
        : master.guard().refusal.excusedMillis(master.settings(), ctx.now);
  }

  /** The data that a successor should have. Replicas with other data rank lower. */
  private NodeData groupData(
      NodeSnapshot current, List<NodeSnapshot> replicas, boolean hasLostData) {
    // After the master restarts empty, a replica that has copied it would look the most current.
    // QuickMasterRestartTest.aManuallyPromotedReplicaWithTheLostDataIsPreferredToACopyOfTheEmptiedMaster
    NodeData seen = hasLostData ? master.node().restartTracker.before() : current.data();
    Stream<NodeSnapshot> witnesses =
        replicas.stream()
            .filter(r -> !r.isDown() && r.data().history().isPresent())
            .filter(r -> !r.isUnrelated());
    if (seen.history().isEmpty()) {
      return bestWitness(witnesses, current).orElse(seen);
    }
    return hasLostData ? seen : laterHistory(witnesses, current).orElse(seen);
  }

  /**
   * The supervisors have started while the master was down, so only the replicas show its data.
   * GroupDataTest.theFurthestReplicaStandsInForAMasterWhoseHistoryIsUnknown
   */
  private static Optional<NodeData> bestWitness(
      Stream<NodeSnapshot> witnesses, NodeSnapshot current) {
    return witnesses
        // A master that inherited nothing has only its own clients' writes.
        .filter(r -> r.isReplica() || r.data().inheritedOffset() > 0)
        // A replica that has synced from an emptied master knows nothing of the earlier data.
        .filter(r -> !r.data().hasIdOf(current.data()))
        .max(
            Comparator.<NodeSnapshot, Boolean>comparing(r -> r.wasLinkedTo(current.address()))
                .thenComparing(NodeSnapshot::isReplica)
                .thenComparingLong(NodeSnapshot::offset))
        .map(NodeSnapshot::data);
  }

  /**
   * The master begins a new history, and dies before its next INFO. The replicas that followed it
   * there have the latest writes, and must not lose to one that stayed behind.
   * GroupDataTest.aLinkedReplicaShowsThatTheMasterHasBegunANewHistory
   */
  private Optional<NodeData> laterHistory(Stream<NodeSnapshot> witnesses, NodeSnapshot current) {
    NodeData seen = current.data();
    List<NodeData> later =
        witnesses
            .filter(r -> r.wasLinkedTo(current.address()))
            // A link that ended before the master's last INFO shows nothing newer.
            // GroupDataTest.aLaterInfoOfTheMasterOverridesItsReplicas
            .filter(r -> r.info().linkedUntil() >= current.info().receivedAt())
            // Right after REPLICAOF, a replica names this master but has its old data.
            // RepeatedFailoverTest.theOldHistoryOfAReplicaThatWasJustRepointedIsNotTakenForANewOne
            .filter(r -> r.data().progressIn(seen).isPresent() || hasSyncedSinceRepointed(r))
            .map(NodeSnapshot::data)
            .toList();
    // A related history is newer only if it forked from the reported one. An unrelated one counts
    // only while no linked replica is still in the reported one.
    // GroupDataTest.theHistoryThatTheMasterHasLeftIsNoNewOne
    // GroupDataTest.anUnrelatedHistoryCountsOnlyUntilAReplicaConfirmsTheReportedOne
    boolean isConfirmed = later.stream().anyMatch(seen::hasIdOf);
    return later.stream()
        .filter(data -> data.progressIn(seen).isPresent() ? seen.continuesIn(data) : !isConfirmed)
        .max(Comparator.comparingLong(NodeData::offset));
  }

  private boolean hasSyncedSinceRepointed(NodeSnapshot replica) {
    return master.replica(replica.address()).filter(DataNode::wasLinkedSinceRepointed).isPresent();
  }

  /** Whether the usual choice in a planned failover lacks writes that it can no longer receive. */
  private boolean wouldLoseWrites(SelectionContext usual) {
    return master.node().isDrained()
        && ReplicaSelection.best(usual.replicas(), usual)
            .filter(best -> !best.info().status().isUp() || master.hasDrained())
            .filter(best ->
                usual.replicas().stream()
                    .anyMatch(r -> r.info().status().isUp() && r.offset() > best.offset()))
            .isPresent();
  }

  /** The replica to promote: the requested one, the one that proxies prepared for, or the best. */
  Optional<DataNode> switchoverTarget() {
    Assessment group = assess(ctx, master);
    Optional<Endpoint> to = master.failover().switchover().flatMap(SwitchoverRequest::to);
    // A requested replica that has become ineligible is not promoted, and no other takes its place.
    return to.isEmpty()
        ? new PreparedTarget(ctx, master)
            .target()
            .filter(
                r -> ReplicaSelection.isEligible(NodeSnapshots.of(master, r), group.selection()))
            .or(group::best)
        : to.flatMap(master::replica)
            .filter(
                r -> ReplicaSelection.isEligible(NodeSnapshots.of(master, r), group.selection()));
  }
}
