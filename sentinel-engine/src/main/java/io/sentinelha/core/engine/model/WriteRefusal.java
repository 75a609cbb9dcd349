package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Timings;

/**
 * Tracks since when a guarded master has refused writes. Each time may be {@link EngineTime#NEVER}.
 *
 * @param since since when the master has had no good replica, and so has refused all writes
 * @param isolatedSince since when healthy replicas have been unable to replicate from it
 * @param wasUnguarded the master ran without the guard and has had no good replica since, so
 *     nothing bounds the writes that only it has
 */
public record WriteRefusal(long since, long isolatedSince, boolean wasUnguarded) {

  public static final WriteRefusal NONE =
      new WriteRefusal(EngineTime.NEVER, EngineTime.NEVER, false);

  private static final WriteRefusal UNGUARDED =
      new WriteRefusal(EngineTime.NEVER, EngineTime.NEVER, true);

  /** Applies the master's INFO reply. */
  public WriteRefusal updatedBy(LastInfo master) {
    if (master.replicas().good() != 0) {
      return master.replicas().good() < 0 ? UNGUARDED : NONE;
    }
    return wasUnguarded || isActive()
        ? this
        : new WriteRefusal(master.receivedAt(), EngineTime.NEVER, false);
  }

  public boolean isActive() {
    return since != EngineTime.NEVER;
  }

  boolean isIsolationConfirmed(PrimarySettings settings, long infoAt) {
    return isolatedSince != EngineTime.NEVER
        && infoAt
            >= isolatedSince + Math.max(Timings.SHORTEST_ISOLATION, settings.downAfterMillis());
  }

  /**
   * For how long a replica may have been disconnected without missing more writes than the guard
   * allows; 0 unless the master refuses writes. The master counts lag in whole seconds, once a
   * second, and is polled once a second.
   */
  public long excusedMillis(PrimarySettings settings, long now) {
    Guard guard = settings.enforcedGuard();
    return isActive() && guard.isOn()
        ? now - since + 1_000L * guard.maxLagSeconds() + Timings.SHORTEST_ISOLATION
        : 0;
  }

  public WriteRefusal withIsolatedSince(long moment) {
    return new WriteRefusal(since, moment, wasUnguarded);
  }
}
