package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;
import java.util.Optional;

/**
 * Lets the servers decide about a {@code monitor} line that was changed to a saved replica. An
 * operator may have promoted that node, or a playbook may have noted it before a later failover.
 *
 * <ul>
 *   <li>If the node is a replica, or has not answered in time, the saved master stays.
 *   <li>If it has taken over from the saved master, that master counts as down. The election that
 *       follows keeps one edited file from overruling the other supervisors.
 *   <li>If it is a master and nothing shows which is newer, or it answers late, it is left alone.
 * </ul>
 */
public record ChangedLine(EngineContext ctx, MonitoredMaster master) {

  public void begin(Event.MonitorLineChanged line) {
    master.requests.changedLine = Optional.of(line);
    master.scheduleEvaluation();
  }

  public void run() {
    if (master.requests.changedLine.isPresent() && master.isIdle() && isDecided()) {
      end();
    }
  }

  public void end() {
    master.requests.changedLine.ifPresent(line -> ctx.answerWhenSaved(line.requestId()));
    master.requests.changedLine = Optional.empty();
  }

  /** The named node, if it has taken over from the saved master. */
  public Optional<DataNode> successor() {
    // A promotion by hand proves nothing about confirmed writes, nor about a standby's source.
    boolean mayAdopt = !master.settings().isLossless() && !master.mode.followsSource();
    return named().filter(node -> mayAdopt && hasAnsweredAsMaster(node) && hasTakenOver(node));
  }

  /** Whether this is the named node, and may have writes that the saved master lacks. */
  boolean spares(DataNode node) {
    return named().filter(named -> named == node && hasAnsweredAsMaster(node)).isPresent();
  }

  private boolean isDecided() {
    // In a lossless group of bundled servers, the view decides.
    return Fencing.changesViews(master) || named().map(this::mayBeReplica).orElse(true);
  }

  private boolean mayBeReplica(DataNode node) {
    if (hasAnsweredAsMaster(node)) {
      return !hasTakenOver(node) && hasNothingToLose(node);
    }
    return node.info().isReplica();
  }

  private boolean hasNothingToLose(DataNode node) {
    NodeData own = node.data();
    NodeData saved = master.node().data();
    return own.isEmpty() || saved.progressIn(own).orElse(-1) >= own.offset();
  }

  private boolean hasTakenOver(DataNode node) {
    DataNode saved = master.node();
    if (saved.hasKeysUnlike(node)) {
      return false; // It has restarted empty.
    }
    if (saved.info().isReplica()) {
      return master.topology.upstream(saved).filter(source -> source == node).isPresent();
    }
    if (node.health.lastDownAt != EngineTime.NEVER) {
      return false; // Clients have been sent to the saved master meanwhile.
    }
    if (saved.data().history().isPresent()) {
      return saved.data().continuesIn(node.data());
    }
    // The saved master has not answered since the start, so only its replicas know its history.
    List<DataNode> witnesses =
        master.replicas().stream()
            .filter(r -> r.info().isReplica() && r.followsMaster() && !r.info().wasNeverSynced())
            .toList();
    return (saved.link.isRefused() || saved.isDown())
        && !witnesses.isEmpty()
        && witnesses.stream().allMatch(r -> r.data().continuesIn(node.data()));
  }

  private static boolean hasAnsweredAsMaster(DataNode node) {
    return node.info().receivedAt() != EngineTime.NEVER && !node.info().isReplica();
  }

  private Optional<DataNode> named() {
    return master.requests.changedLine.flatMap(line -> master.replica(line.named()));
  }
}
