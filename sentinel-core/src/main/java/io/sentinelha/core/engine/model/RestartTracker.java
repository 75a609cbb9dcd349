package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers what a master had before a restart, and what it started with. The replicas keep any
 * missing data only until their next full sync, which redis-server starts within seconds.
 */
public final class RestartTracker {

  /** A supervisor's hello as a master replicates it, with room for a share of the pings. */
  public static final long HELLO_BYTES = 256;

  /**
   * The master's last INFO before the restart.
   *
   * @param wasSaved it had no unsaved changes
   * @param heartbeatBytes the most that pings and hellos can have added to its offset afterwards
   */
  public record LastReport(NodeData data, long at, boolean wasSaved, long heartbeatBytes) {}

  private LastReport last = new LastReport(NodeData.UNKNOWN, EngineTime.NEVER, false, 0);

  /** If the restart itself was not seen, a replica's keys may come from these changes. */
  private long unseenChanges;

  /** The master's first report after loading; empty until then. */
  private Optional<NodeData> start = Optional.empty();

  /** The replicas that were known at the restart and have not synced since. */
  private List<Endpoint> witnesses = List.of();

  /** Since when the master serves, and has data or has taken writes. */
  private long servingSince = EngineTime.NEVER;

  /** Whether failovers were paused at some time since the node's last INFO with its data loaded. */
  private boolean wasPaused;

  /** Whether the node has yet to report its data after its latest restart. */
  private boolean awaitsFirstInfo;

  /** A restart during a pause is the operator's, even if it is noticed only after the pause. */
  public void expectRestart(boolean isPaused) {
    wasPaused = isPaused;
  }

  /**
   * The master has restarted, or may have, because this supervisor has not seen it before.
   *
   * @param changes how many the new process had made when it was first seen
   * @param replicas by address, each with its data
   */
  public void begin(LastReport report, long changes, Map<Endpoint, NodeData> replicas) {
    NodeData had = report.data;
    // In a series of restarts, the first one counts until a replica has synced in between.
    if (witnesses.isEmpty()
        || replicas.values().stream().anyMatch(r -> r.hasKeys() && r.hasIdOf(had))) {
      last = report;
      unseenChanges = had.keys().isPresent() ? 0 : changes;
      start = Optional.empty();
    }
    witnesses = List.copyOf(replicas.keySet());
    awaitsFirstInfo = true;
    servingSince = EngineTime.NEVER;
  }

  void masterReported(LastInfo info, long changes, long now) {
    if (info.isLoading()) {
      servingSince = EngineTime.NEVER;
      return;
    }
    // An empty master is not a restored backup: it has lost its files.
    boolean isRestored =
        wasPaused
            && awaitsFirstInfo
            && info.data().hasKeys()
            && info.data().stats().load() != KeyStats.Load.NOTHING;
    // A sync has replaced whatever it started with.
    if (isRestored || info.isLinked()) {
      reset();
    }
    awaitsFirstInfo = false;
    wasPaused = false;
    if (witnesses.isEmpty()) {
      return;
    }
    start = start.or(() -> Optional.of(info.data()));
    if (servingSince == EngineTime.NEVER) {
      servingSince = info.data().hasKeys() || changes > 0 ? now : EngineTime.NEVER;
    } else if (now - servingSince >= NodeInfo.SETTLED_MILLIS) {
      reset();
    }
  }

  void replicaSynced(Endpoint replica) {
    if (witnesses.contains(replica)) {
      witnesses = witnesses.stream().filter(other -> !other.equals(replica)).toList();
    }
  }

  void reset() {
    witnesses = List.of();
  }

  /** The master's data before the restart. */
  public NodeData before() {
    return last.data;
  }

  /** Whether a replica's data proves that the master, which now holds {@code master}, lost some. */
  boolean provesLoss(Endpoint replica, NodeData data, WriteProgress writes, NodeData master) {
    return witnesses.contains(replica)
        && data.hasKeys()
        && start.isPresent()
        && !mayLackOnlyHeartbeats(start.get(), data, writes)
        && (hasMore(data, start.get()) || hasMore(data, master));
  }

  /** Pings, hellos and messages move the offset too, so even a complete snapshot is behind. */
  private boolean mayLackOnlyHeartbeats(NodeData loaded, NodeData replica, WriteProgress writes) {
    long snapshot = loaded.inheritedOffset();
    boolean hasSavedSince = loaded.hasForked() && snapshot >= last.data.offset();
    boolean wasIdle = (last.wasSaved || hasSavedSince) && writes.writtenBy() <= last.at;
    boolean isClose = hasSavedSince && replica.offset() - snapshot <= last.heartbeatBytes;
    return (wasIdle || isClose)
        && loaded.keys().orElse(0) + loaded.stats().dropped() >= replica.keys().orElse(0);
  }

  private boolean hasMore(NodeData replica, NodeData master) {
    if (master.hasForked()) {
      // It loaded a snapshot. Offsets run on across replication IDs, so it may be of an earlier
      // one.
      return replica.progressIn(last.data).orElse(0) > master.inheritedOffset();
    }

    // A replica that was behind may only have keys that the master has deleted since.
    boolean shouldHaveThem =
        DataOrder.of(replica, last.data) != DataOrder.BEHIND
            || DataOrder.of(master, last.data) == DataOrder.EMPTY;
    return shouldHaveThem
        && 2 * unseenChanges < replica.keys().orElse(0)
        && DataOrder.of(master, replica) == DataOrder.EMPTY;
  }
}
