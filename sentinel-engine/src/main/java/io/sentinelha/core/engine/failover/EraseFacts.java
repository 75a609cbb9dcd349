package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.EraseGate.Membership;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Takes the facts for the {@link EraseGate} from the engine's state. */
record EraseFacts(EngineContext ctx, MonitoredMaster master) {

  EraseGate.Facts of(DataNode node, DataNode target) {
    CopyState copy = new GroupCopies(master).stateOf(node);
    // A head that replicates from the source has all that any node of a standby has received.
    boolean isProven =
        new GroupCopies(master).isTracked()
            ? target.feed.filter(feed -> feed.isUp()).isPresent()
            : copy != CopyState.SPARED || master.protocol().hasRanks();
    return new EraseGate.Facts(
        membership(node),
        CopyPositions.of(node, target),
        isProven ? CopyState.COVERED : copy,
        isProven || isCurrent(target));
  }

  private boolean isCurrent(DataNode target) {
    GroupCopies copies = new GroupCopies(master);
    return copies.stateOf(target) == CopyState.CURRENT && !copies.isReportedBehind(target);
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
}
