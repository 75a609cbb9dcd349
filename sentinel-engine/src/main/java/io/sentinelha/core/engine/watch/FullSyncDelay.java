package io.sentinelha.core.engine.watch;

import static io.sentinelha.core.engine.SyncDelaySettings.DISKLESS_ON;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.SyncDelaySettings;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SyncDelayPoll;
import java.util.List;

/**
 * Keeps a delay of full syncs in the master's configuration file. A master that restarts with
 * outdated data would otherwise send it to the replicas before the supervisors can pause it.
 *
 * <p>Only a restarted process needs the delay, so the running one keeps a shorter delay that an
 * operator has chosen. It does keep diskless syncs on, which are off by default before Redis 7: any
 * later CONFIG REWRITE would turn them off in the file again.
 *
 * <p>An election can outlast the delay, so until the failover ends, the master is made to drop the
 * replicas that wait. They reconnect, and their delay begins again.
 */
public record FullSyncDelay(EngineContext ctx, MonitoredMaster master) {

  /**
   * Polls the replicas that may still show what a restarted master has lost, and that master's
   * INFO, which lists those that wait for a full sync.
   */
  public void run() {
    if (master.settings().isLossless()) {
      return; // Its servers restart without a role, and so serve no full sync.
    }
    for (Endpoint witness : master.node().restartTracker.witnesses()) {
      master.replica(witness).ifPresent(replica -> replica.pollInfo(Timings.WATCH_POLL));
    }
    if (isBeingReplacedForItsData()) {
      master.node().pollInfo(Timings.WATCH_POLL);
    }
  }

  void infoReceived(DataNode node, NodeInfo info) {
    if (node == master.node()
        && !info.replication().attached().synchronizing().isEmpty()
        && isBeingReplacedForItsData()
        && node.link.canSend(1)) {
      node.send(new LinkRequest.DisconnectReplicas());
    }
    checkSettings(node, info);
  }

  /** If no failover follows, the sync is what ends the outage, so this is one of the waits. */
  private boolean isBeingReplacedForItsData() {
    return master.isObjectivelyDown()
        && !master.settings().isLossless()
        && !master.pause.isActive(ctx.now)
        && !master.node().info().isReplica()
        && ctx.now - master.node().health.downSince < master.settings().maxFailoverDelayMillis()
        && master.topology.hasLostData();
  }

  /**
   * Reads the settings of a master that would restart from a snapshot, or empty. It does so once,
   * because a rewrite would also save any setting that an operator has changed for a moment.
   */
  private void checkSettings(DataNode node, NodeInfo info) {
    if (node.syncDelay.isChecked || !applies(node) || !node.link.canSend(1)) {
      return;
    }
    node.syncDelay.isChecked = true;
    // The user in Redis Sentinel's manual may not read settings, and each refusal is logged.
    boolean mayRead =
        master.settings().auth().user().isEmpty() || master.settings().enforcedGuard().isOn();
    if (mayRead && info.server().hasConfigFile() && !info.keyStats().isAppendOnly()) {
      node.send(new LinkRequest.ReadConfig(SyncDelaySettings.PATTERN));
    }
  }

  /** The node has reported its settings; none if it has refused. */
  public void read(DataNode node, List<ServerSetting> found) {
    SyncDelayPoll poll = node.syncDelay;
    poll.changes = SyncDelaySettings.neededChanges(found, master.replicas().size());
    List<String> names = poll.changes.stream().map(ServerSetting::name).toList();
    List<ServerSetting> running = found.stream().filter(s -> names.contains(s.name())).toList();
    if (applies(node) && !poll.changes.isEmpty()) {
      node.send(new LinkRequest.SaveConfig(poll.changes, running));
    }
  }

  /** The file has the delay now. */
  public void saved(DataNode node) {
    List<ServerSetting> changes = node.syncDelay.changes;
    StringBuilder details = new StringBuilder();
    changes.forEach(s -> details.append(' ').append(s.name()).append(' ').append(s.value()));
    master.events.publish(EventName.SYNC_DELAY_SAVED, node, details.toString());
    if (changes.contains(DISKLESS_ON)) {
      node.send(new LinkRequest.SetConfig(List.of(DISKLESS_ON), false));
    }
  }

  /** A replica, also a standby's head, restarts as a replica, and then serves no full sync. */
  private boolean applies(DataNode node) {
    return master.settings().writeSafety() != WriteSafety.NONE
        && node == master.current()
        && !node.info().isReplica()
        && !node.info().isLoading()
        && node.feed.isEmpty()
        && !node.isDown()
        && !node.isDrained()
        && !master.replicas().isEmpty();
  }
}
