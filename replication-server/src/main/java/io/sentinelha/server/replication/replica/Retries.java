package io.sentinelha.server.replication.replica;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a replica reconnects to its master: immediately after losing an established link,
 * otherwise after one second. Unusable data and unexecutable commands back off exponentially,
 * because each retry costs the master a full sync.
 */
final class Retries {

  static final long SECOND = 1000;

  private static final Logger log = LoggerFactory.getLogger(Retries.class);
  private static final int MOST_DOUBLINGS = 6;
  private static final long LONGEST_WAIT = 60_000;

  /**
   * An unexecutable command within this time after a full sync is likely to recur, so the backoff
   * keeps growing.
   */
  private static final long CALM_MILLIS = 600_000;

  private final Engine engine;
  private long dueMillis;

  /** The number of consecutive unusable syncs. */
  private int failures;

  /** The number of consecutive full syncs that were soon followed by an unexecutable command. */
  private int refusals;

  private long syncedMillis;

  Retries(Engine engine) {
    this.engine = engine;
  }

  boolean isDue() {
    return engine.now() >= dueMillis;
  }

  /** Makes the next attempt due immediately. */
  void now() {
    dueMillis = engine.now();
  }

  /** Records the start of an attempt. */
  void began() {
    dueMillis = engine.now() + SECOND;
  }

  /** Records a successful full sync. */
  void synced() {
    syncedMillis = engine.now();
  }

  /** Resets the backoff. */
  void reset() {
    failures = 0;
    refusals = 0;
  }

  /** Schedules the next attempt after a link failure. Returns true to reconnect immediately. */
  boolean lost(MasterLink link, Loss loss, String master) {
    if (link.isUp() && loss == Loss.BROKEN && engine.now() - link.upMillis() > SECOND) {
      log.info("Reconnecting to MASTER {} after its loss", master);
      return true;
    }
    long wait = wait(link, loss);
    dueMillis = engine.now() + wait;
    if (wait > SECOND || loss == Loss.UNUSABLE || loss == Loss.REFUSED) {
      log.warn("Next attempt to sync with master {} in {} s", master, wait / SECOND);
    }
    return false;
  }

  private long wait(MasterLink link, Loss loss) {
    if (loss == Loss.UNUSABLE) {
      return doubled(++failures);
    }
    if (link.isUp()) {
      failures = 0;
    }
    if (loss == Loss.REFUSED) {
      refusals = engine.now() - syncedMillis > CALM_MILLIS ? 1 : refusals + 1;
      return doubled(refusals);
    }
    return SECOND;
  }

  private static long doubled(int times) {
    return Math.min(LONGEST_WAIT, SECOND << Math.min(times - 1, MOST_DOUBLINGS));
  }
}
