package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.Times;
import java.util.Optional;

/**
 * Tracks whether a restarted replica has caught up. The master may have acknowledged a write
 * because this replica had it, and holds the only copy until the replica reaches the offset that
 * the master had at the replica's return.
 */
public final class Recovery {

  private static final long NOTHING = -1;
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** The offset to reach. */
  private long target = NOTHING;

  private long since = Times.NEVER;

  public boolean isOver() {
    return target == NOTHING;
  }

  public void begin(long now) {
    target = UNKNOWN;
    since = now;
  }

  /** After a failover, the target is the new master's current offset. */
  void beginAgain(long now) {
    if (!isOver()) {
      begin(now);
    }
  }

  /**
   * Takes the master's offset as the target, if there is none yet.
   *
   * @param askedAt when INFO was requested; an earlier offset may predate the restart
   * @return whether the target was set
   */
  public boolean takeTarget(Optional<History> primary, long askedAt) {
    if (target != UNKNOWN || askedAt == Times.NEVER || askedAt < since) {
      return false;
    }
    target = primary.map(History::offset).orElse(NOTHING);
    return true;
  }

  public void replicaReported(long offset) {
    if (offset >= target) {
      target = NOTHING;
    }
  }

  void pass(Archive archive) {
    target = archive.number(target);
    since = archive.number(since);
  }
}
