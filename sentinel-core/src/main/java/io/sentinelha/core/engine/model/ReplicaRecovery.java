package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;

/**
 * Tracks whether a restarted replica has caught up. The master may have acknowledged a write
 * because this replica had it, and holds the only copy until the replica reaches the offset that
 * the master had at the replica's return.
 */
public final class ReplicaRecovery {

  private static final long NOTHING = -1;
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** The offset to reach. */
  private long target = NOTHING;

  private long since = EngineTime.NEVER;

  public boolean isComplete() {
    return target == NOTHING;
  }

  public void begin(long now) {
    target = UNKNOWN;
    since = now;
  }

  /** After a failover, the target is the new master's current offset. */
  void beginAgain(long now) {
    if (!isComplete()) {
      begin(now);
    }
  }

  /**
   * Takes the master's offset as the target, if there is none yet.
   *
   * @param askedAt when INFO was requested; an earlier offset may predate the restart
   * @return whether the target was set
   */
  public boolean setTarget(Optional<History> master, long askedAt) {
    if (target != UNKNOWN || askedAt == EngineTime.NEVER || askedAt < since) {
      return false;
    }
    target = master.map(History::offset).orElse(NOTHING);
    return true;
  }

  public void replicaReported(long offset) {
    if (offset >= target) {
      target = NOTHING;
    }
  }
}
