package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.standby.ReceivedLog;
import java.util.Optional;

/** Records the replication IDs of a group that has a link and a real master, for its standby. */
public record LineageWatch(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    // The lineage takes a full save, for which the announcement of a new master must not wait.
    if (master.settings().standbyLink().isEmpty()
        || master.mode.followsSource()
        || !master.isAddressSaved()) {
      return;
    }
    DataNode node = master.current();
    if (node.feed.isEmpty() && !node.info().isReplica() && !node.info().isLoading()) {
      node.data().history().ifPresent(own -> record(node, own));
    }
  }

  private void record(DataNode node, History own) {
    boolean isNew = !master.mode.memory.ownHistory().equals(Optional.of(own.id()));
    boolean isHandover =
        master.nodes().stream().anyMatch(former -> hasHandedOver(former, node, own));
    if (isNew || isHandover) {
      new ModeRecords(ctx, master)
          .remember(master.mode.memory.withMaster(own.position(), isHandover));
    }
  }

  /**
   * Until the former master is a replica, it may take writes that reach the standby. A successor
   * that has been down since it was current may have loaded an old snapshot.
   */
  private boolean hasHandedOver(DataNode former, DataNode successor, History own) {
    return former.info().isReplica()
        && successor.info().promotedAt() != EngineTime.NEVER
        && former.offsets().completeUntil(own.previousId(), own.forkedAt() - 1).stream()
            .anyMatch(at ->
                ctx.now - at <= ReceivedLog.FAILOVER_LOSS_MILLIS
                    && successor.health.lastDownAt < at);
  }
}
