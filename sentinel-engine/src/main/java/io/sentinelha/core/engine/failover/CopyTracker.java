package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Keeps each node's {@link CopyState} between changes of the master; {@link Takeover} sets it at
 * such a change. Only a working master shows that a replica has fallen behind, so the states stay
 * as they are during an outage.
 */
public record CopyTracker(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    if (master.isDown()) {
      followUnreachableMaster();
    } else if (master.isIdle()) {
      watchMissingReplicas();
    }
  }

  /** Asks the master about a current replica that has gone, before its next regular INFO. */
  private void watchMissingReplicas() {
    for (DataNode replica : master.replicas()) {
      if ((replica.isDown() || replica.link.isRefused()) && isCurrent(replica)) {
        master.node().pollInfo(Timings.WATCH_POLL);
      }
    }
  }

  /** A master whose writes reach a replica still works, and leaves a restarted one behind. */
  private void followUnreachableMaster() {
    for (DataNode replica : master.replicas()) {
      if (isCurrent(replica)
          && replica.info().wasNeverSynced()
          && new ReplicatedWrites(ctx, master).areArriving()) {
        copies().set(replica, CopyState.COVERED);
      }
    }
  }

  /** Applies a node's INFO. */
  public void infoReceived(DataNode node, LastInfo before) {
    if (node.info().isLoading()) {
      return;
    }
    String earlier = node.copy.runId();
    copies().processSeen(node);
    boolean hasRestarted = !earlier.isEmpty() && !earlier.equals(node.info().runId());
    boolean isNew =
        hasRestarted || (earlier.isEmpty() && node != master.node() && neverReplicated(node));
    boolean isEmptied = node.info().isReplica() && node.data().wasEmptied();
    if (isCurrent(node)
        && ((isNew && hasLess(node.data(), before.data())) || isEmptied || hasLeftEarly(node))) {
      copies().set(node, CopyState.COVERED);
    }
    boolean isYoung =
        (hasRestarted && !node.info().server().isSettled()) || node.data().stats().hasJustStarted();
    if (node != master.current() && isYoung) {
      startReported(node);
    }
    if (node != master.current()) {
      replicaReported(node, before);
    } else if (master.isIdle() && node.countsAsMaster()) {
      masterReported(node);
    }
    (node == master.node() ? master.replicas() : List.of(node)).forEach(this::compareWithRestart);
  }

  /** A replica can prove a loss that the master's own replies did not show. */
  private void compareWithRestart(DataNode replica) {
    DataNode node = master.node();
    if (master.current() != node
        || copies().stateOf(replica) == CopyState.SPARED
        || !master.topology.provesLoss(replica)) {
      return;
    }
    if (copies().isTracked()) {
      copies().set(node, CopyState.COVERED);
    } else if (replica.hasKeysUnlike(node)
        && !node.info().isReplica()
        && master.protocol().mayTakeMasterForRestarted()) {
      // A master without a role is compared with all servers, and may rightly lack deleted keys.
      copies().set(replica, CopyState.SPARED);
    }
  }

  /**
   * A node that starts as a master can take writes from clients that have missed the failover. They
   * are last writes, so only what it has loaded decides whether it is spared.
   */
  private void startReported(DataNode node) {
    NodeData data = node.data();
    boolean hasLoadedNothingMore =
        data.stats().load() == KeyStats.Load.NOTHING
            || (data.stats().hasJustStarted()
                && data.inheritedOffset() > 0
                && master.current().data().progressIn(data).orElse(-1) >= data.inheritedOffset());
    CopyState state = copies().stateOf(node);
    if (hasLoadedNothingMore
        && !node.info().isReplica()
        && (state == CopyState.SPARED || (state == CopyState.UNKNOWN && copies().isTracked()))) {
      copies().set(node, CopyState.COVERED);
    }
  }

  /** Whether this process is neither a replica that has synchronized, nor was promoted from one. */
  private static boolean neverReplicated(DataNode node) {
    return node.info().isReplica()
        ? node.info().wasNeverSynced()
        : node.data().inheritedOffset() <= 0;
  }

  /**
   * Whether a replica has left the history of a current one before its end. It has then followed a
   * master that restarted from an old snapshot, which this supervisor may not have seen.
   */
  private boolean hasLeftEarly(DataNode node) {
    NodeData data = node.data();
    return master.isDown()
        && node.info().isReplica()
        && master.replicas().stream()
            .filter(other -> isCurrent(other) && other.info().isReplica())
            .map(DataNode::data)
            .anyMatch(other -> other.continuesIn(data) && other.offset() > data.inheritedOffset());
  }

  /** Whether a restarted node may lack data that it had before. */
  private boolean hasLess(NodeData data, NodeData had) {
    if (!copies().isTracked()) {
      return false;
    }
    OptionalLong progress = data.progressIn(had);
    if (progress.isPresent()) {
      return progress.getAsLong() < had.offset();
    }
    // An append-only file has no position, but gets every write.
    boolean hasLoadedLog = data.stats().isAppendOnly() && data.stats().load() == KeyStats.Load.DATA;
    return !had.isEmpty() && !(hasLoadedLog && data.hasKeys());
  }

  private void replicaReported(DataNode replica, LastInfo before) {
    DataNode current = master.current();
    CopyState state = copies().stateOf(replica);
    replica.copy.lagSeen(
        replica.data().hasIdOf(current.data())
            ? current.offsets().ageOfFirstAfter(replica.data().offset(), ctx.now)
            : 0);
    // After a full sync, Redis holds the stream back for up to a second.
    boolean hasJustSynced =
        before.receivedAt() != EngineTime.NEVER
            && !before.isLinked()
            && replica.info().isLinked()
            && !isLagging(replica);
    boolean hasCaughtUp =
        replica.info().isReplica()
            && !current.info().isReplica()
            && replica.data().hasIdOf(current.data())
            && (replica.data().offset() >= current.data().offset() || hasJustSynced);
    if (hasCaughtUp && copies().isTracked()) {
      inSync(replica);
    } else if ((state == CopyState.SPARED
            || (state == CopyState.UNKNOWN && copies().isTracked() && !replica.info().isReplica()))
        && CopyPositions.of(replica, current) != EraseGate.Position.NOT_CONTAINED) {
      copies().set(replica, CopyState.COVERED);
    }
  }

  private void masterReported(DataNode node) {
    if (!copies().isTracked()) {
      return;
    }
    if (copies().stateOf(node) == CopyState.UNKNOWN) {
      copies().set(node, CopyState.CURRENT);
    } else if (node.info().server().isSettled()) {
      acceptMastersData();
    }
    Listing listing = new Listing(node.info());
    List<DataNode> inSync = master.replicas().stream().filter(r -> isInSync(r, listing)).toList();
    inSync.forEach(this::inSync);
    if (!isCurrent(node)) {
      return; // The replicas still have what the master has lost.
    }
    Set<DataNode> synced = Set.copyOf(inSync);
    for (DataNode replica : master.replicas()) {
      long millis = replica.copy.outOfSyncMillis(synced.contains(replica), ctx.now);
      // A master without any replica may just be failing, and a guard stops it within its bound.
      boolean isBehind =
          synced.isEmpty()
              ? millis > Timings.LAST_WRITES && takesWritesAlone(node)
              : !synced.contains(replica);
      if (copies().stateOf(replica) == CopyState.UNKNOWN
          ? listing.attached.contains(listedAs(replica))
          : isBehind && isCurrent(replica)) {
        copies().set(replica, CopyState.COVERED);
      }
    }
  }

  /** A standby's head loses its replicas together with its source. */
  private boolean takesWritesAlone(DataNode node) {
    return node.info().replicas().good() < 0 && node.feed.filter(feed -> !feed.isUp()).isEmpty();
  }

  /** The replicas in the master's INFO, as sets, since a group can have hundreds. */
  private record Listing(Set<Endpoint> attached, Set<Endpoint> stalled) {
    Listing(LastInfo info) {
      this(new HashSet<>(info.attached()), new HashSet<>(info.replicas().synchronizing()));
      stalled.addAll(info.replicas().silent());
    }
  }

  /** The master does not list a replica of a replica, so that one's own INFO must do. */
  private boolean isInSync(DataNode replica, Listing listing) {
    LastInfo info = replica.info();
    boolean hasHistory = replica.data().hasIdOf(master.node().data());
    boolean isLinked =
        listing.attached.contains(listedAs(replica))
            ? !listing.stalled.contains(listedAs(replica))
            : hasHistory && info.isLinked() && replica.isReachable() && !replica.followsMaster();
    // A master lists a dead replica for a while, so its list alone makes no copy current.
    return isLinked && (hasHistory ? !isLagging(replica) : isCurrent(replica));
  }

  /** Whether a replica in the master's history lacks more than the last writes. */
  private boolean isLagging(DataNode replica) {
    LastInfo info = replica.info();
    return master.current().offsets().offsetAt(info.receivedAt() - Timings.LAST_WRITES)
        > info.offset();
  }

  private Endpoint listedAs(DataNode replica) {
    return replica.listedAs.map(master.topology::canonicalAddress).orElse(replica.address);
  }

  private void inSync(DataNode replica) {
    replica.copy.outOfSyncMillis(true, ctx.now);
    // A copy of a master that has lost data is no better than that master.
    copies().set(replica, isCurrent(master.current()) ? CopyState.CURRENT : CopyState.COVERED);
    if (!isCurrent(master.current()) && master.replicas().stream().noneMatch(this::isCurrent)) {
      acceptMastersData();
    }
  }

  /**
   * A master that restarted with less data has stayed, so the group goes on from that data. The
   * nodes that have not copied it may be the only ones with the rest. A snapshot of the master's
   * last history lacks only writes of that history.
   */
  private void acceptMastersData() {
    DataNode node = master.node();
    if (copies().stateOf(node) != CopyState.COVERED || !master.isIdle() || master.isDown()) {
      return;
    }
    copies().set(node, CopyState.CURRENT);
    NodeData had = node.restartTracker.before();
    for (DataNode replica : master.replicas()) {
      if (replica.info().isLinked() && replica.data().hasIdOf(node.data())) {
        copies().set(replica, CopyState.CURRENT);
      } else if (!had.continuesIn(node.data()) || !replica.copy.predates(had)) {
        copies().set(replica, CopyState.SPARED);
      } else if (isCurrent(replica)) {
        copies().set(replica, CopyState.COVERED);
      }
    }
  }

  private boolean isCurrent(DataNode node) {
    return copies().stateOf(node) == CopyState.CURRENT;
  }

  private GroupCopies copies() {
    return new GroupCopies(master);
  }
}
