package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.MasterLineage;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterReport;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Compares stock servers by the confirmed writes that they hold. They store no term, so replication
 * IDs and offsets take the place of a rank.
 */
record RedisRanks(MonitoredMaster master) {

  /** Whether one server certainly has every confirmed write that the other has. */
  boolean covers(DataNode one, DataNode other) {
    return hasAllOf(one, other)
        || hasOvertaken(one, other)
        || isFurtherInMastersHistory(one, other)
        || master
            .stock
            .lineage
            .filter(lineage -> isFurtherInLineage(lineage, one, other))
            .isPresent();
  }

  static boolean hasAllOf(DataNode one, DataNode other) {
    return one == other || one.data().progressIn(other.data()).orElse(-1) >= other.data().offset();
  }

  /**
   * Only an elected master gets replicas, so what it did not inherit was never confirmed. A partial
   * sync changes the replication ID before the backlog arrives, so the ID alone is not enough.
   */
  private static boolean hasOvertaken(DataNode one, DataNode other) {
    return one.info().linkedUntil() != EngineTime.NEVER
        && other.data().continuesIn(one.data())
        && one.data().offset() >= other.data().offset();
  }

  private boolean isFurtherInMastersHistory(DataNode one, DataNode other) {
    if (master.topology.hasLostData() && MasterTrust.isCertain(master)) {
      return isFurtherIn(master.node().restartTracker.before(), one, other);
    }
    return lastReport()
        .or(() -> master.stock.lastReport.filter(last -> spans(last.data(), one, other)))
        .filter(last -> !mayHaveLaterHistory(other, last) && isFurtherIn(last.data(), one, other))
        .isPresent();
  }

  /** The same for a master that this supervisor has not seen since its own start. */
  private boolean isFurtherInLineage(MasterLineage lineage, DataNode one, DataNode other) {
    NodeData start = lineage.data();
    boolean isLatest =
        lineage.epoch() == master.configEpoch.value() && MasterTrust.isCertain(master);
    boolean mayBeLater =
        (other == master.node() || other.info().linkedUntil() != EngineTime.NEVER)
            && other
                .data()
                .history()
                .filter(own -> !start.hasId(own.id()) && !lineage.earlier().contains(own.id()))
                .isPresent();
    boolean isEarlier =
        other.data().continuesIn(start)
            || other
                .data()
                .history()
                .filter(own -> lineage.earlier().contains(own.id()))
                .isPresent();
    return (isLatest || (lineage.wasFollowed() && isEarlier) || spans(start, one, other))
        && !mayBeLater
        && isFurtherIn(start, one, other);
  }

  /**
   * A server outside the master's history has at most the confirmed writes that the master
   * inherited.
   */
  private static boolean isFurtherIn(NodeData history, DataNode one, DataNode other) {
    return one.data().progressIn(history).orElse(-1)
        >= other.data().progressIn(history).orElse(history.inheritedOffset());
  }

  /** The master may have restarted or been promoted again unseen. */
  private boolean mayHaveLaterHistory(DataNode node, MasterReport last) {
    return (node == master.node() || node.info().linkedUntil() >= last.receivedAt())
        && node.data().history().filter(own -> !last.data().hasId(own.id())).isPresent();
  }

  /**
   * Once a master has had a replica, what it inherited from its predecessor holds in all later
   * epochs.
   */
  private static boolean spans(NodeData history, DataNode successor, DataNode predecessor) {
    return successor.info().linkedUntil() != EngineTime.NEVER
        && successor.data().hasIdOf(history)
        && predecessor.data().continuesIn(history);
  }

  Optional<MasterReport> lastReport() {
    return master.stock.lastReport.filter(
        last -> last.epoch().equals(master.configEpoch) && MasterTrust.isCertain(master));
  }
}
