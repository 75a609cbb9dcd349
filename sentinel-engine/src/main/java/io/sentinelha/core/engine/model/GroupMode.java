package io.sentinelha.core.engine.model;

import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.view.Report;

/** What a group's mode and settings require of a leader. */
public record GroupMode(MonitoredMaster master) {

  /** Whether even a forced failover needs a majority. */
  public boolean needsVotesWhenForced() {
    return master.failover().planned().isPresent()
        || (mayBeStandby() && !master.mode.isEvidentlyPrimary(master.nodes()))
        || master.settings().isLossless()
        || master.node().info().report().flatMap(Report::view).isPresent();
  }

  /** Whether a leader must ask a majority for the group's mode before it changes a node. */
  public boolean mayBeStandby() {
    return master.settings().standbyLink().isPresent()
        || !master.mode.takesWrites()
        || !master.mode.record.isSettled();
  }

  /** Whether a node that counts as a master replicates from the link exactly if it should. */
  public boolean isInMode(DataNode node) {
    return node.feed.isPresent() == master.mode.followsSource();
  }

  /**
   * Grows with every change of the mode or the master, so that a late command changes nothing. It
   * is a sum, because a supervisor can learn the epoch of a change before its record.
   */
  public long modeVersion(RoleRecord record) {
    return master.configEpoch.value() + record.proposed().since();
  }
}
