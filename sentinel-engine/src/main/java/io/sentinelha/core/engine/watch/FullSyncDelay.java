package io.sentinelha.core.engine.watch;

import static io.sentinelha.core.engine.SyncDelaySettings.DISKLESS_ON;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.SyncDelaySettings;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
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

  /** Polls the master's INFO, which lists the replicas that wait for a full sync. */
  public void run() {
    if (isBeingReplacedForItsData()) {
      master.node().pollInfo(Timings.WATCH_POLL);
    }
  }

  void infoReceived(DataNode node, NodeInfo info) {
    if (node == master.node()
        && !info.synchronizing().isEmpty()
        && isBeingReplacedForItsData()
        && node.link.canSend(1)) {
      node.send(new LinkRequest.DisconnectReplicas());
    }
    pollSettings(node, info);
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

  /** Reads the settings of a master that would restart from a snapshot, or empty. */
  private void pollSettings(DataNode node, NodeInfo info) {
    SyncDelayPoll poll = node.syncDelay;
    boolean isDue =
        poll.readAt == EngineTime.NEVER
            || ctx.now - poll.readAt >= ctx.tuning.of(TunablePeriod.INFO_PERIOD) / 2;
    if (isDue
        && info.hasConfigFile()
        && !info.keyStats().isAppendOnly()
        && !poll.isRefused
        && applies(node)
        && node.link.canSend(1)) {
      poll.readAt = ctx.now;
      node.send(new LinkRequest.ReadConfig(SyncDelaySettings.PATTERN));
    }
  }

  /** Saves the delay, unless that has been tried since the file or the settings last changed. */
  public void read(DataNode node, List<ServerSetting> found) {
    SyncDelayPoll poll = node.syncDelay;
    poll.isRefused = found.isEmpty();
    List<ServerSetting> changes = SyncDelaySettings.neededChanges(found, master.replicas().size());
    if (!applies(node) || changes.equals(poll.tried)) {
      return;
    }
    poll.tried = changes;
    if (!changes.isEmpty()) {
      List<String> names = changes.stream().map(ServerSetting::name).toList();
      List<ServerSetting> running = found.stream().filter(s -> names.contains(s.name())).toList();
      node.send(new LinkRequest.SaveConfig(changes, running));
    }
  }

  /** The file has the delay now. */
  public void saved(DataNode node) {
    SyncDelayPoll poll = node.syncDelay;
    StringBuilder details = new StringBuilder();
    poll.tried.forEach(s -> details.append(' ').append(s.name()).append(' ').append(s.value()));
    if (!poll.tried.isEmpty()) {
      master.events.publish(EventName.SYNC_DELAY_SAVED, node, details.toString());
    }
    if (poll.tried.contains(DISKLESS_ON)) {
      poll.tried = poll.tried.stream().filter(s -> !s.equals(DISKLESS_ON)).toList();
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
