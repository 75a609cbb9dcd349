package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import java.util.Optional;

/**
 * Remembers that a lossless group exists and who its members are, so that empty servers cannot
 * create it a second time. Supervisors pass that on in their INFO, which a candidate reads before
 * it counts a vote.
 */
record GroupMemory(MonitoredMaster master) {

  public void serverReported(DataNode node) {
    Optional<Report> report = node.info().report();
    Optional<View> view = report.flatMap(Report::view);
    if (isTurnedOff()) {
      master.rememberedView.ifPresent(any -> save(Optional.empty()));
    } else if (view.filter(this::isOtherGroup).isPresent()) {
      // The group was restored or started afresh. Any other server may be at a reused address.
      if (node == master.node() && report.orElseThrow().leading()) {
        save(view);
      }
    } else if (view.filter(this::isNews).isPresent()
        && ServerViews.servers(master).contains(node)) {
      save(view);
    }
  }

  /** Only a server with sync-replicas reports a member id. */
  private boolean isTurnedOff() {
    LastInfo info = master.node().info();
    return !master.settings().isLossless()
        && info.receivedAt() != EngineTime.NEVER
        && !info.isLoading()
        && info.report().map(Report::id).orElse("").isEmpty();
  }

  public void peerReported(View view) {
    boolean hasOwnEvidence =
        master.node().info().report().filter(Report::leading).isPresent() && !master.isDown();
    if (master.settings().isLossless() && !hasOwnEvidence && isNews(view)) {
      save(Optional.of(view));
      master.scheduleEvaluation();
    }
  }

  /** Whether no server that this supervisor knows shows that the group exists. */
  boolean dependsOnPeers() {
    return ServerViews.members(master).isEmpty();
  }

  private boolean isOtherGroup(View view) {
    return master.rememberedView.filter(own -> own.era() != view.era()).isPresent();
  }

  /** A new term alone is not saved, so that a failover need not wait for the state file. */
  private boolean isNews(View view) {
    return master
        .rememberedView
        .map(own -> view.isAfter(own) && !view.sets().equals(own.sets()))
        .orElse(true);
  }

  private void save(Optional<View> view) {
    master.rememberedView = view;
    master.scheduleSave();
    master.viewChanged();
  }
}
