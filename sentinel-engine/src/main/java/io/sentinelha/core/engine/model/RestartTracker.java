package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.Timings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers what a master had before a restart, and what it started with. The replicas keep any
 * missing data only until their next full sync, which redis-server starts within seconds.
 */
public final class RestartTracker {

  private NodeData before = NodeData.UNKNOWN;

  /** If the restart itself was not seen, a replica's keys may come from these changes. */
  private long unseenChanges;

  /** The master's first report after loading; empty until then. */
  private Optional<NodeData> start = Optional.empty();

  /** The replicas that were known at the restart and have not synced since. */
  private List<Endpoint> witnesses = List.of();

  /** Since when the master serves, and has data or has taken writes. */
  private long servingSince = EngineTime.NEVER;

  /** The last time at which the present process had made no changes, if that is known. */
  private long unchangedAt = EngineTime.NEVER;

  private long seenChanges;
  private boolean isSuccessor;

  /** Whether it has taken writes for so long that they are more than its last ones. */
  private boolean hasLastingWrites;

  /** Whether the present process was seen without a role. */
  private boolean isHeldBack;

  /**
   * The master has restarted, or may have, because this supervisor has not seen it before.
   *
   * @param changes how many the new process had made when it was first seen
   * @param replicas by address, each with its data
   */
  public void begin(NodeData had, long changes, Map<Endpoint, NodeData> replicas) {
    // In a series of restarts, the first one counts until a replica has synced in between.
    if (witnesses.isEmpty()
        || replicas.values().stream().anyMatch(r -> r.hasKeys() && r.hasIdOf(had))) {
      before = had;
      unseenChanges = had.keys().isPresent() ? 0 : changes;
      hasLastingWrites = false;

      start = Optional.empty();
    }
    witnesses = List.copyOf(replicas.keySet());
    isHeldBack = false;
    servingSince = EngineTime.NEVER;
    unchangedAt = EngineTime.NEVER;
    seenChanges = 0;
  }

  void masterReported(LastInfo info, long changes, long now) {
    if (!witnesses.isEmpty()) {
      trackWrites(info, changes, now);
    }
    if (info.isLoading()) {
      servingSince = EngineTime.NEVER;
      return;
    }
    // Only an operator promotes a master that is held back, and so chooses its data. A sync has
    // replaced whatever it started with.
    if ((isHeldBack && !info.isReplica()) || info.isLinked()) {
      reset();
    }
    if (witnesses.isEmpty()) {
      return;
    }
    start = start.or(() -> Optional.of(info.data()));
    if (isHeldBack) {
      servingSince = EngineTime.NEVER;
    } else if (servingSince == EngineTime.NEVER) {
      servingSince = info.data().hasKeys() || changes > 0 ? now : EngineTime.NEVER;
    } else if (now - servingSince >= NodeFacts.SETTLED_MILLIS) {
      reset();
    }
  }

  private void trackWrites(LastInfo info, long changes, long now) {
    boolean isStarting =
        info.isLoading() || (seenChanges == 0 && info.data().stats().hasJustStarted());
    if (isStarting || (changes == 0 && seenChanges == 0)) {
      unchangedAt = now;
    } else if (changes != seenChanges) {
      hasLastingWrites |= EngineTime.passed(now, unchangedAt, Timings.LAST_WRITES);
    }
    seenChanges = changes;
  }

  /** Whether the writes since the restart are too many to be erased as a master's last ones. */
  public boolean hasLastingWrites() {
    return hasLastingWrites;
  }

  /** This replica's data no longer says what the master had before its restart. */
  void dismiss(Endpoint replica) {
    if (witnesses.contains(replica)) {
      witnesses = witnesses.stream().filter(other -> !other.equals(replica)).toList();
    }
  }

  /** The master has no role, so it does not serve, however long it runs. */
  public void heldBack() {
    isHeldBack = true;
  }

  /** The node is not the configured master yet, because its failover has not ended. */
  public void restartedAsSuccessor() {
    isSuccessor = true;
  }

  public boolean hasRestartedAsSuccessor() {
    return isSuccessor;
  }

  /** A restart from before the switch counts only if it followed this node's promotion. */
  void masterMoved() {
    if (!isSuccessor) {
      reset();
    }
    isSuccessor = false;
  }

  public void reset() {
    isHeldBack = false;
    witnesses = List.of();
  }

  public List<Endpoint> witnesses() {
    return witnesses;
  }

  /** The master's data before the restart. */
  public NodeData before() {
    return before;
  }

  /** Whether a replica's data proves that the master, which now holds {@code master}, lost some. */
  boolean provesLoss(Endpoint replica, NodeData data, NodeData master) {
    return witnesses.contains(replica)
        && data.hasKeys()
        && start.isPresent()
        && (hasMore(data, start.get()) || hasMore(data, master));
  }

  /**
   * Whether a replica is further than the snapshot that the master has loaded. That needs no
   * earlier INFO, which new supervisors lack.
   */
  boolean isPastSnapshot(Endpoint replica, NodeData data) {
    return start
        .filter(any -> witnesses.contains(replica) && data.hasKeys())
        .filter(own -> own.stats().load() == KeyStats.Load.DATA && own.inheritedOffset() > 0)
        .filter(own -> data.sharesIdWith(own) && !data.hasIdOf(own))
        .filter(own -> data.offset() > own.inheritedOffset())
        .isPresent();
  }

  private boolean hasMore(NodeData replica, NodeData master) {
    if (master.hasForked()) {
      // It loaded a snapshot. Offsets run on across replication IDs, so it may be of an earlier
      // one.
      return replica.progressIn(before).orElse(0) > master.inheritedOffset();
    }

    // A snapshot lacks a replication ID only if it is older than the history that replicas share.
    boolean isSnapshot =
        master.stats().load() == KeyStats.Load.DATA && !master.stats().isAppendOnly();
    if (isSnapshot && replica.hasIdOf(before) && !master.sharesIdWith(before)) {
      return true;
    }

    // A replica that was behind may only have keys that the master has deleted since.
    boolean shouldHaveThem =
        DataOrder.of(replica, before) != DataOrder.BEHIND
            || DataOrder.of(master, before) == DataOrder.EMPTY;
    return shouldHaveThem && DataOrder.isEmptyBeside(master, replica, unseenChanges);
  }
}
