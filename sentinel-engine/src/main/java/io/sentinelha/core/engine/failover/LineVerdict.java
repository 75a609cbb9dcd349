package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Judges a {@code monitor} line that was changed to a saved replica. An operator may have promoted
 * that node, or a playbook may have written an outdated master. The servers' present roles decide.
 * Where they do not, the line wins, because it is the later change.
 */
record LineVerdict(EngineContext ctx, MonitoredMaster master, DataNode named) {

  enum Result {
    FOLLOW,
    STAY,
    WAIT
  }

  Result result() {
    // A promotion by hand proves nothing about confirmed writes, nor about a standby's source.
    if (master.settings().isLossless() || master.mode.followsSource() || isRuledOut()) {
      return Result.STAY;
    }
    if (master.nodes().stream().anyMatch(node -> !hasAnswered(node) && mayYetAnswer(node.link))) {
      return Result.WAIT;
    }
    if (hasNewerReplica() && !savedHasReplica()) {
      return Result.FOLLOW;
    }
    if (isMaster(saved()) && master.peersNaming(saved()) > master.peersNaming(named)) {
      return Result.STAY;
    }
    return isMaster(named) ? withNamedMaster() : withoutNamed();
  }

  private Result withNamedMaster() {
    boolean hasRival = master.nodes().stream().anyMatch(node -> node != named && isMaster(node));
    if (hasRival && awaitsHello()) {
      return Result.WAIT;
    }
    if (master.peersNaming(named) > 0) {
      return Result.FOLLOW; // Clients are being sent there already.
    }
    if (savedHasReplica() || master.followedNode().filter(node -> node != named).isPresent()) {
      return Result.STAY;
    }
    return named.info().isLoading() ? Result.WAIT : Result.FOLLOW;
  }

  /** Servers with a start hook wait for the supervisors, so silence must end in a master too. */
  private Result withoutNamed() {
    if (savedHasReplica()) {
      return Result.STAY;
    }
    if (!named.isDown()) {
      return Result.WAIT;
    }
    return master.nodes().stream().anyMatch(LineVerdict::hasAnswered) ? Result.STAY : Result.FOLLOW;
  }

  /** Whether the named node is a replica, has older data, or has restarted empty. */
  private boolean isRuledOut() {
    return named.info().isReplica()
        || isOlder(named)
        || master.nodes().stream().anyMatch(node -> node.hasKeysUnlike(named));
  }

  /** Whether the saved master has all of a node's data, and the node was not promoted from it. */
  boolean isOlder(DataNode node) {
    NodeData own = node.data();
    NodeData saved = saved().data();
    return isMaster(saved())
        && !saved.continuesIn(own)
        && saved.progressIn(own).orElse(-1) >= own.offset();
  }

  /** A replica that missed a failover also names a former master. */
  private boolean hasNewerReplica() {
    return master.nodes().stream().anyMatch(node -> replicates(node, named) && !isOlder(node));
  }

  /** Either end of the link can show it, because this supervisor may be cut off from the other. */
  private boolean savedHasReplica() {
    return !saved().info().isReplica()
        && master.replicas().stream()
            .anyMatch(node ->
                hasAnswered(node)
                    ? replicates(node, saved()) && node.info().isLinked()
                    : saved().info().attached().contains(node.address));
  }

  private boolean replicates(DataNode node, DataNode source) {
    return master.topology.upstream(node).equals(Optional.of(source));
  }

  /** A peer sends none while it judges its own line. */
  private boolean awaitsHello() {
    return master.peerStates().stream()
        .anyMatch(state -> state.lastHelloAt == EngineTime.NEVER && mayYetAnswer(state.peer.link));
  }

  private boolean mayYetAnswer(MonitorLink link) {
    return link.isNewerThan(3 * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD) / 2);
  }

  private DataNode saved() {
    return master.node();
  }

  static boolean isMaster(DataNode node) {
    return hasAnswered(node) && !node.info().isReplica();
  }

  static boolean hasAnswered(DataNode node) {
    return node.info().receivedAt() != EngineTime.NEVER;
  }
}
