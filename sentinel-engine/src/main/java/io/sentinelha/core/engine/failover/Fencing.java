package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import java.util.Optional;

/**
 * How a group's failover stops the old master from confirming writes. Only the choice of the
 * protocol and the protocols themselves ask this.
 */
public enum Fencing {
  /** It does not, because replication is asynchronous. */
  NONE,
  /** The replicas of a lossless group with Redis or Valkey servers are detached. */
  REDIS,
  /**
   * By REPLICATION FENCE, before the first election, while a bundled server lacks sync-replicas. It
   * may have no rank, so its promise would not count.
   */
  FENCE_COMMAND,
  PROMISES;

  /** By the configuration and the servers' last reports. */
  public static Fencing of(MonitoredMaster master) {
    if (isManaged(master)) {
      return PROMISES;
    }
    if (!master.settings().isLossless()) {
      return NONE;
    }
    Fencing weakest = REDIS; // Until a server has reported.
    for (DataNode node : master.nodes()) {
      if (hasReported(node)) {
        Optional<Report> report = node.info().report();
        if (report.isEmpty()) {
          return REDIS;
        }
        weakest =
            weakest == FENCE_COMMAND || report.get().id().isEmpty() ? FENCE_COMMAND : PROMISES;
      }
    }
    return weakest;
  }

  /** Whether the group's failovers are view changes, in which the servers' ranks decide. */
  public static boolean changesViews(MonitoredMaster master) {
    Fencing fencing = of(master);
    return fencing == FENCE_COMMAND || fencing == PROMISES;
  }

  /** Whether the servers have made promises, so that only a view change makes a master. */
  public static boolean isManaged(MonitoredMaster master) {
    if (master.settings().isLossless()) {
      for (DataNode replica : master.replicas()) {
        if (hasPromised(replica)) {
          return true;
        }
      }
    }
    return hasPromised(master.node());
  }

  /** Unlike {@link #REDIS}, this is false while no server has reported. */
  public static boolean hasStockServers(MonitoredMaster master) {
    return master.settings().isLossless()
        && of(master) == REDIS
        && master.nodes().stream().anyMatch(Fencing::hasReported);
  }

  private static boolean hasReported(DataNode node) {
    return node.info().receivedAt() != EngineTime.NEVER && !node.info().isLoading();
  }

  public static boolean hasPromised(DataNode node) {
    return node.info().report().filter(report -> !report.promised().equals(Term.NONE)).isPresent();
  }
}
