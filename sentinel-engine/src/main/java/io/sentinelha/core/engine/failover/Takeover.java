package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.RestartTracker;

/**
 * Records what a change of the master means for the other copies. If the new master was current,
 * their states still hold, so an ordinary failover has nothing more to save. Otherwise any of them
 * may be the better copy.
 *
 * <p>Call it while the former configuration is still in force.
 */
public record Takeover(EngineContext ctx, MonitoredMaster master) {

  /** This supervisor's attempt has made a node the master, or has confirmed it. */
  public void byOwnAttempt(Failover.Active stage, DataNode chosen) {
    if (stage.reason() instanceof FailoverReason.Forced forced && forced.keep().isPresent()) {
      onOperatorsWord(chosen);
    } else if (chosen != master.node()) {
      byOwnChoice(chosen, hasFinalOffset(chosen));
    }
    expireReports();
  }

  /** A changed {@code monitor} line names the new master. */
  void byLine(DataNode named) {
    byOwnChoice(named, false);
    expireReports();
  }

  /** An operator has named the copy to keep. */
  public void onOperatorsWord(DataNode kept) {
    copies().setOthers(kept, CopyState.GIVEN_UP);
    copies().set(kept, CopyState.CURRENT);
  }

  /** A leader chooses a server without a proof, and could not compare it with these nodes. */
  public void spareAbsentNodes() {
    master.nodes().stream()
        .filter(node -> !node.isReachable() || node.info().isLoading())
        .forEach(node -> copies().set(node, CopyState.SPARED));
  }

  /**
   * A peer's configuration names this node, which may be the present master. Its leader decides
   * which copies are spared, so this supervisor keeps only what it has seen to be safe, and asks
   * its peers for the rest.
   *
   * @param hasVoted whether this supervisor took part in that election
   */
  public void byPeer(Endpoint named, boolean hasVoted) {
    DataNode next = master.replica(named).orElse(master.node());
    boolean stays = named.equals(master.node().address);
    // The leader may have chosen the process before this one.
    boolean hasRestartedWithLess =
        copies().stateOf(next) == CopyState.COVERED
            && !next.info().isReplica()
            && next.data().stats().hasJustStarted();
    boolean isSafe =
        stays
            || (next != master.node()
                && (hasVoted || master.node().role.wasMaster)
                && isComplete(next));
    for (DataNode node : master.nodes()) {
      if (!isSafe || copies().stateOf(node) == CopyState.SPARED) {
        copies().set(node, CopyState.UNKNOWN);
      }
    }
    if (next != master.node() && copies().isTracked()) {
      copies().set(next, hasRestartedWithLess ? CopyState.COVERED : CopyState.CURRENT);
    }
    expireReports();
  }

  private void byOwnChoice(DataNode chosen, boolean hasAllWrites) {
    if (!copies().isTracked()) {
      spareKeysUnlike(chosen);
      return;
    }
    if (hasAllWrites || isComplete(chosen)) {
      // The group goes on with that master's data, so its former one has only the last writes.
      if (copies().stateOf(master.node()) == CopyState.UNKNOWN) {
        copies().set(master.node(), CopyState.COVERED);
      }
    } else {
      copies().setOthers(chosen, CopyState.SPARED);
      // A master that has just restarted with less than the chosen node has only its last writes.
      RestartTracker restart = master.node().restartTracker;
      if (chosen.task.provesLoss && !restart.hasLastingWrites() && !isOfOtherHistory(chosen)) {
        copies().set(master.node(), CopyState.COVERED);
      }
    }
    copies().set(chosen, CopyState.CURRENT);
  }

  /** Whether a node's keys may be another server's, although the restarted master lacks them. */
  private boolean isOfOtherHistory(DataNode node) {
    NodeData had = master.node().restartTracker.before();
    return had.history().isPresent()
        && node.data().inheritedOffset() > 1
        && !node.data().sharesIdWith(had);
  }

  /** A proof covers only confirmed writes, so an empty server can have one. */
  private void spareKeysUnlike(DataNode chosen) {
    boolean wasSpared = copies().stateOf(chosen) == CopyState.SPARED;
    for (DataNode node : master.nodes()) {
      if (node != chosen && chosen.data().wasEmptied() && !node.data().isEmpty()) {
        copies().set(node, CopyState.SPARED);
      } else if (wasSpared) {
        copies().set(node, CopyState.UNKNOWN);
      }
    }
  }

  /** Whether it has caught up with a master whose writes are paused, and which had all data. */
  private boolean hasFinalOffset(DataNode chosen) {
    DataNode former = master.node();
    return former.isDrained()
        && copies().stateOf(former) == CopyState.CURRENT
        && CopyPositions.of(former, chosen) == EraseGate.Position.CONTAINED;
  }

  /** The writes that a replica has skipped are safe only while another current one has them. */
  private boolean isComplete(DataNode node) {
    return copies().wasCurrent(node)
        && !master.topology.isUnrelated(node)
        && !hasGoneOnWithLess()
        && master.replicas().stream().noneMatch(other -> mayBeFurther(other, node))
        && (!node.info().isIncomplete()
            || master.replicas().stream()
                .anyMatch(
                    r -> r.isReachable() && !r.info().isIncomplete() && copies().wasCurrent(r)));
  }

  /**
   * The records order two copies only if they agree. One that calls a replica behind may be older
   * than that replica's last sync.
   */
  private boolean mayBeFurther(DataNode replica, DataNode chosen) {
    return copies().isDisputed(replica)
        && replica.data().history().isPresent()
        && chosen.data().progressIn(replica.data()).isEmpty();
  }

  /** The master has lost data in a restart, but has since taken writes that no older copy has. */
  private boolean hasGoneOnWithLess() {
    DataNode former = master.node();
    return copies().stateOf(former) == CopyState.COVERED
        && former.restartTracker.hasLastingWrites();
  }

  private void expireReports() {
    master.peerStates().forEach(peer -> peer.copies.expire());
  }

  private GroupCopies copies() {
    return new GroupCopies(master);
  }
}
