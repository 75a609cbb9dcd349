package io.sentinelha.server.replication.replica;

import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a replica reconnects to its master: immediately after losing an established link,
 * otherwise after one second. Unusable data and unexecutable commands back off exponentially,
 * because each retry costs the master a full sync.
 */
final class MasterReconnectBackoff {

  static final long SECOND = 1000;

  private static final Logger log = LoggerFactory.getLogger(MasterReconnectBackoff.class);
  private static final int MAX_DOUBLINGS = 6;
  private static final long MAX_WAIT_MILLIS = 60_000;

  /**
   * An unexecutable command within this time after a full sync is likely to recur, so the backoff
   * keeps growing.
   */
  private static final long STABLE_MILLIS = 600_000;

  private final LongSupplier clock;
  private long dueMillis;

  /** The number of consecutive unusable syncs. */
  private int failures;

  /** The number of consecutive full syncs that were soon followed by an unexecutable command. */
  private int refusals;

  private long syncedMillis;

  MasterReconnectBackoff(LongSupplier clock) {
    this.clock = clock;
  }

  boolean isDue() {
    return clock.getAsLong() >= dueMillis;
  }

  /** Makes the next attempt due immediately. */
  void now() {
    dueMillis = clock.getAsLong();
  }

  /** Records the start of an attempt. */
  void began() {
    dueMillis = clock.getAsLong() + SECOND;
  }

  /** Records a successful full sync. */
  void synced() {
    syncedMillis = clock.getAsLong();
  }

  void reset() {
    failures = 0;
    refusals = 0;
  }

  /** Schedules the next attempt after a link failure. Returns true to reconnect immediately. */
  boolean lost(MasterLink link, CloseReason loss, String master) {
    if (link.isUp() && loss == CloseReason.BROKEN && clock.getAsLong() - link.upMillis() > SECOND) {
      log.info("Reconnecting to MASTER {} after its loss", master);
      return true;
    }
    long wait = wait(link, loss);
    dueMillis = clock.getAsLong() + wait;
    if (wait > SECOND || loss == CloseReason.UNUSABLE || loss == CloseReason.COMMAND_FAILED) {
      log.warn("Next attempt to sync with master {} in {} s", master, wait / SECOND);
    }
    return false;
  }

  private long wait(MasterLink link, CloseReason loss) {
    if (loss == CloseReason.UNUSABLE) {
      return doubled(++failures);
    }
    if (link.isUp()) {
      failures = 0;
    }
    if (loss == CloseReason.COMMAND_FAILED) {
      refusals = clock.getAsLong() - syncedMillis > STABLE_MILLIS ? 1 : refusals + 1;
      return doubled(refusals);
    }
    return SECOND;
  }

  private static long doubled(int times) {
    return Math.min(MAX_WAIT_MILLIS, SECOND << Math.min(times - 1, MAX_DOUBLINGS));
  }
}
