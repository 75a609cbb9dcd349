package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.standby.CopyRecord;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkHealth;
import io.sentinelha.quorum.standby.LinkStatus;

/** Keeps a standby's {@link CopyRecord}, and remembers which source it is a copy of. */
record CopyWatch(EngineContext ctx, MonitoredMaster master) {

  /** A restart erases a node's count of skipped commands. Links report once a second. */
  private static final long HEAD_POLL_MILLIS = 900;

  /** Every node counts, because any of them can become the head. */
  void nodeReported(NodeInfo info) {
    if (hasCopy() && info.keyStats().hasSkippedCommands()) {
      learn(CopyRecord.skipped(role().since()));
    }
  }

  void linkReported(Event.LinkReported event) {
    learn(LinkHealth.of(event.fields()).map(LinkHealth::copy).orElse(CopyRecord.NONE));
    LinkStatus link = event.status();
    if (role().isStandby() && link.state() == LinkStatus.State.STREAMING) {
      master.node().pollInfo(HEAD_POLL_MILLIS);
      if (hasCopy() && link.source().roleEpoch() == role().since()) {
        master.mode.followedSource = link.source().identity();
      }
    }
  }

  /** Whether a head whose link is up may still have its former data. */
  boolean awaitsFullSync() {
    return master.mode.memory.copy().owesFullSync(role()) && !master.mode.links.isEmpty();
  }

  private void learn(CopyRecord other) {
    CopyRecord merged = master.mode.memory.copy().merge(other.validIn(role())).validIn(role());
    new ModeRecords(ctx, master).remember(master.mode.memory.with(merged));
  }

  private boolean hasCopy() {
    return role().isStandby() && !role().kind().mayDiscardData();
  }

  private GroupRole role() {
    return master.mode.record.chosen();
  }
}
