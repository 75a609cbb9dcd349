package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.EraseGate.Membership;
import io.sentinelha.core.engine.failover.EraseGate.Position;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Takes the facts for the {@link EraseGate} from the engine's state. */
record EraseFacts(EngineContext ctx, MonitoredMaster master) {

  EraseGate.Facts of(DataNode node, DataNode target) {
    CopyState copy = new GroupCopies(master).stateOf(node);
    // A head that replicates from the source has all that any node of a standby has received.
    boolean isProven =
        new CopyTracker(ctx, master).isNeeded()
            ? target.feed.filter(feed -> feed.isUp()).isPresent()
            : copy != CopyState.SPARED || master.protocol().hasRanks();
    return new EraseGate.Facts(
        membership(node),
        position(node, target),
        isProven ? CopyState.COVERED : copy,
        isProven || isCurrent(target));
  }

  private boolean isCurrent(DataNode target) {
    GroupCopies copies = new GroupCopies(master);
    return copies.stateOf(target) == CopyState.CURRENT
        && copies.reportedFor(target).noneMatch(CopyState.COVERED::equals);
  }

  private Membership membership(DataNode node) {
    if (master.protocol().hasRanks()) {
      // A bundled server of a lossless group stores whose member it is.
      return master.topology.isAddressReassigned(node) ? Membership.UNRELATED : Membership.MEMBER;
    }
    if (master.topology.isUnrelated(node)) {
      return Membership.UNRELATED;
    }
    if (master.topology.isSplitOff(node)) {
      return Membership.SPLIT_OFF;
    }
    return new ChangedLine(ctx, master).spares(node)
        ? Membership.IN_MONITOR_LINE
        : Membership.MEMBER;
  }

  /** An INFO from before a node's outage says nothing about the writes that it has taken since. */
  static Position position(DataNode node, DataNode target) {
    if (node.isDown()
        || node.info().isLoading()
        || !node.link.isOpenSince(node.info().receivedAt())) {
      return Position.NOT_CONTAINED;
    }
    NodeData data = node.data();
    if (data.isEmpty()) {
      return Position.NO_KEYS;
    }
    // The master of a history has all of it, although its last INFO may show a lower offset.
    boolean isContained =
        (data.hasIdOf(target.data()) && !target.info().isReplica())
            || target.data().progressIn(data).orElse(-1) >= data.offset();
    return isContained ? Position.CONTAINED : Position.NOT_CONTAINED;
  }
}
