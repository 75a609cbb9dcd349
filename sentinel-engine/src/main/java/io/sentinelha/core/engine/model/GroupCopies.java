package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.SavedCopy;
import java.util.Map;

/**
 * The {@link CopyState} of each node of a group, by this supervisor's record and its peers'. A
 * supervisor that was down has missed what happened meanwhile, so its own record is not enough.
 */
public record GroupCopies(MonitoredMaster master) {

  /** Whether the states must show that a master is current. In a lossless group, its proof does. */
  public boolean isTracked() {
    return !master.protocol().attemptsStopWrites();
  }

  /** By this supervisor's own record. */
  public CopyState stateOf(DataNode node) {
    return node.copy.state;
  }

  public void set(DataNode node, CopyState state) {
    if (node.copy.state != state) {
      node.copy.state = state;
      master.changed();
      master.reassess();
    }
  }

  /** Notes the process that has just reported its data, and whether it has the master's history. */
  public void processSeen(DataNode node) {
    SavedCopy before = node.copy.saved();
    node.copy.runId = node.info().runId();
    if (isTracked() && node.data().hasIdOf(master.node().data())) {
      node.copy.replicationId = node.data().history().map(History::id).orElseThrow();
    }
    if (!node.copy.saved().equals(before)) {
      master.changed();
    }
  }

  /** Gives a state to every node but one. */
  public void setOthers(DataNode kept, CopyState state) {
    master.nodes().stream().filter(node -> node != kept).forEach(node -> set(node, state));
  }

  /**
   * Whether a node was in sync until the outage. A peer that still reaches the master has watched
   * it for longer than the majority, so it has no say, unless this supervisor has only its saved
   * record.
   */
  public boolean wasCurrent(DataNode node) {
    boolean isKnown = stateOf(node) == CopyState.CURRENT;
    if (!isKnown && stateOf(node) != CopyState.UNKNOWN) {
      return false;
    }
    boolean isFromFile = master.node().info().receivedAt() == EngineTime.NEVER;
    for (PeerState peer : master.peerStates()) {
      CopyState theirs = reportedBy(peer, node);
      if (theirs == CopyState.CURRENT) {
        isKnown = true;
      } else if (theirs != CopyState.UNKNOWN
          && (isFromFile || (master.isDown() && peer.reportedDown()))) {
        return false;
      }
    }
    return isKnown;
  }

  /** Whether some supervisors have recorded a node as current, and others as behind. */
  public boolean isDisputed(DataNode node) {
    return !wasCurrent(node)
        && (stateOf(node) == CopyState.CURRENT
            || master.peerStates().stream()
                .anyMatch(peer -> reportedBy(peer, node) == CopyState.CURRENT));
  }

  /** Whether a node is spared, or has what the master has lost in a restart. */
  public boolean mayHaveMoreThanMaster(DataNode node) {
    return stateOf(node) == CopyState.SPARED
        || (stateOf(node) == CopyState.CURRENT && stateOf(master.current()) == CopyState.COVERED);
  }

  /**
   * Whether a peer has recorded a node as behind in this epoch. A changed {@code monitor} line
   * takes no new epoch, so that peer may still name the former master.
   */
  public boolean isReportedBehind(DataNode node) {
    return master.peerStates().stream()
        .flatMap(peer -> peer.copies.report().stream())
        .filter(report -> report.configEpoch() == master.configEpoch.value())
        .anyMatch(report -> report.copies().get(node.address) == CopyState.COVERED);
  }

  /** What one peer has recorded for a node under the present configuration. */
  public CopyState reportedBy(PeerState peer, DataNode node) {
    return peer.copies
        .report()
        .filter(report -> report.configEpoch() == master.configEpoch.value())
        .filter(report -> report.master().equals(master.address()))
        .map(report -> report.copies().get(node.address))
        .orElse(CopyState.UNKNOWN);
  }

  void restore(Map<Endpoint, SavedCopy> saved) {
    for (DataNode node : master.nodes()) {
      SavedCopy copy = saved.getOrDefault(node.address, SavedCopy.of(CopyState.UNKNOWN));
      set(node, copy.state());
      node.copy.runId = copy.runId();
      node.copy.replicationId = copy.replicationId();
    }
  }
}
