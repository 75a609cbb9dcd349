package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerMemories;
import io.sentinelha.quorum.stock.WitnessRule;
import io.sentinelha.quorum.stock.WitnessRule.Link;
import io.sentinelha.quorum.stock.WitnessRule.Observation;
import java.util.OptionalLong;

/**
 * Tracks which servers are witnesses. A server that has restarted is none until it has caught up
 * with a master, or a leader has promoted it.
 */
record Witnesses(MonitoredMaster master) {

  /** Applies a node's INFO. This runs at every level, so that a group can be raised to lossless. */
  void reported(DataNode node, LastInfo before) {
    if ((before.runId().isEmpty() && isSetBack(node, master.stock.memory()))
        || (!node.info().replicatesFrom().equals(before.replicatesFrom())
            && (isChained(node) || hasSyncedBeforeFence(node, before)))) {
      node.witness.chained(node.info().receivedAt());
    }
    node.witness.roleReported(!node.info().isReplica());
    if (node.info().promotedAt() != EngineTime.NEVER && master.settings().isLossless()) {
      node.witness.leads();
    }
    if (node == master.current()) {
      masterReported();
    } else {
      node.witness.compare(node.info());
    }
  }

  private boolean isChained(DataNode node) {
    return master
        .topology
        .upstream(node)
        .filter(source -> source != master.current() && source.isReplicaOfMaster())
        .filter(source -> source.data().hasIdOf(node.data()))
        .isPresent();
  }

  /**
   * A full sync starts a new backlog. A fence has since hidden which server was its source, or that
   * the source was a replica of the master.
   */
  private boolean hasSyncedBeforeFence(DataNode node, LastInfo before) {
    OptionalLong start = node.data().stats().backlogStart();
    return (node.isFenced()
            || master.topology.upstream(node).filter(DataNode::isFenced).isPresent())
        && before.isLinked()
        && before.runId().equals(node.info().runId())
        && start.isPresent()
        && !start.equals(before.data().stats().backlogStart());
  }

  void masterReported() {
    DataNode node = master.current();
    LastInfo info = node.info();
    boolean wasPromoted = info.promotedAt() != EngineTime.NEVER || hasForkedSinceStart(node);
    // A leader has compared its data with the replicas', or it has not restarted after all.
    boolean hasAllData = wasPromoted || (isSaved(node) && !node.witness.hasRestarted());
    if (hasAllData && Fencing.of(master) == Fencing.REDIS) {
      node.restartTracker.reset();
    }
    if (info.isReplica() || info.isLoading() || node.data().history().isEmpty()) {
      return;
    }
    if (wasPromoted || info.attached().size() > info.replicas().synchronizing().size()) {
      node.witness.leads();
    }
    if (node.witness.hasCaughtUp()) {
      for (DataNode other : master.nodes()) {
        other.witness.masterReported(node.data().history().orElseThrow(), node.infoNotBefore());
        other.witness.compare(other.info());
      }
    }
  }

  boolean isWitness(DataNode node) {
    // The configured master may have started with its role, unless it may have been replaced.
    boolean mayHaveRestartedAsMaster =
        node.witness.hasRestarted()
            || (node == master.node() && (!node.isFenced() || new PeerReports(master).isCertain()));
    return new WitnessRule(
            observation(node),
            link(node.info()),
            node.data().stats().isAppendOnly(),
            node.data().hasForked(),
            mayHaveRestartedAsMaster)
        .isWitness();
  }

  /** By this supervisor, before or after its own restart, or by a peer. */
  private Observation observation(DataNode node) {
    if (node.data().history().isEmpty()
        || node.info().isLoading()
        || node.witness.mayBeSetBack()
        || doesPeerSuspect(node)
        || hasLostData(node)) {
      return Observation.LACKS_DATA;
    }
    return node.witness.hasCaughtUp() || isSaved(node)
        ? Observation.CAUGHT_UP
        : Observation.NOTHING;
  }

  /** A peer may only have missed the source of a full sync, so an own observation outranks it. */
  private boolean doesPeerSuspect(DataNode node) {
    return node.isFenced()
        && !node.witness.hasCaughtUp()
        && new PeerMemories(master).all().anyMatch(peer -> isSetBack(node, peer));
  }

  private static boolean isSetBack(DataNode node, StockMemory memory) {
    return memory.setBack().contains(node.info().runId());
  }

  private boolean isSaved(DataNode node) {
    return master.stock.memory().witnesses().contains(node.info().runId());
  }

  private static Link link(LastInfo info) {
    if (!info.isReplica()) {
      return Link.MASTER;
    }
    return info.wasNeverSynced() ? Link.NEVER_LINKED : Link.LINKED;
  }

  /** Without a snapshot, only a promotion or a second sync gives a process a previous ID. */
  private static boolean hasForkedSinceStart(DataNode node) {
    return node.data().stats().isAppendOnly()
        && node.data().hasForked()
        && !node.info().isLoading();
  }

  /** Whether the master has come back with its role but without its data, or this is its copy. */
  boolean hasLostData(DataNode node) {
    DataNode own = master.node();
    return own.witness.wasMaster()
        && (node == own || node.data().hasIdOf(own.data()))
        && master.topology.hasLostData()
        && (own.witness.hasRestarted() || hasRestartedUnseen());
  }

  /** Clients can delete keys, so a replica must also show a replication history before this one. */
  private boolean hasRestartedUnseen() {
    return master.replicas().stream()
        .anyMatch(r -> r.data().history().isPresent() && master.topology.provesLoss(r));
  }

  /**
   * Whether the master has started with its role, and may lack writes that a fenced replica keeps.
   */
  boolean isMasterInDoubt() {
    DataNode node = master.node();
    return !node.witness.hasCaughtUp()
        && node.data().history().isPresent()
        && !node.info().isReplica()
        && !isWitness(node)
        && master.replicas().stream()
            .anyMatch(r ->
                r.isFenced()
                    && !r.isDown()
                    && isWitness(r)
                    && !r.data().isContainedIn(node.data()));
  }
}
