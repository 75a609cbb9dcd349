package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.model.OffsetLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that the choice of a replica depends on, as {@link SelectionContextFactory} captures
 * it.
 *
 * @param lineage the master's data as last seen; empty if it was never seen
 * @param offsetFirst whether the offset goes before the priority for every replica
 * @param byRank whether the ranks of bundled servers take the place of their lineage
 * @param members the ids in the replica set; empty if there is none
 */
public record SelectionContext(
    long now,
    NodeSnapshot master,
    MasterState masterState,
    List<NodeSnapshot> replicas,
    PrimarySettings settings,
    long pingPeriod,
    long infoPeriod,
    Optional<History> lineage,
    OffsetLog masterOffsets,
    boolean offsetFirst,
    boolean byRank,
    Set<String> members) {

  /**
   * What is known of the master's process.
   *
   * @param isGone it refuses connections
   * @param lostData it restarted without data that a replica still has
   * @param isIsolated it refuses writes because its replicas cannot reach it
   * @param excusedMillis for how long its guard has bounded the writes that replicas can miss
   */
  public record MasterState(
      boolean isGone, boolean lostData, boolean isIsolated, long excusedMillis) {}

  private static final long RECENT_PINGS = 5;
  private static final long RECENT_INFOS = 3;
  private static final long DOWN_AFTER_PERIODS = 10;

  /**
   * For how long the master has been down; 0 if it is not. It counts from the last reply, because a
   * supervisor in tilt marks the master as down much later than the replicas lost it.
   */
  long masterDownMillis() {
    return master.isDown()
        ? now - Math.min(master.health().downSince(), master.link().lastValidReply())
        : 0;
  }

  /** Whether the master may only hang, and so still has everything in memory. */
  boolean masterMayHang() {
    return !masterState.isGone && masterDownMillis() <= longOutageMillis();
  }

  /** Whether the master is still expected back with its data, from memory or from disk. */
  boolean masterMayReturn() {
    return !masterState.lostData && masterDownMillis() <= masterAwaitedMillis();
  }

  long masterAwaitedMillis() {
    return Math.max(longOutageMillis(), settings.failoverTimeoutMillis());
  }

  long masterOffset() {
    return lineage.map(History::offset).orElse(0L);
  }

  long longestSilence() {
    return RECENT_PINGS * pingPeriod;
  }

  long oldestInfo() {
    return master.isDown() ? RECENT_PINGS * pingPeriod : RECENT_INFOS * infoPeriod;
  }

  long longestWithoutLink() {
    return Math.max(masterDownMillis(), masterState.excusedMillis) + longOutageMillis();
  }

  private long longOutageMillis() {
    return DOWN_AFTER_PERIODS * settings.downAfterMillis();
  }
}
