package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.Times;
import java.util.Optional;

/**
 * Whether a replica that was restarted has again all that it had before. Its primary may have told
 * clients that a write is safe because this replica had it, and then keeps the only copy until the
 * replica has read as far as the primary had written when it came back.
 */
public final class Recovery {

  private static final long NOTHING = -1;
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** How far it must get. */
  private long target = NOTHING;

  private long since = Times.NEVER;

  public boolean isOver() {
    return target == NOTHING;
  }

  public void begin(long now) {
    target = UNKNOWN;
    since = now;
  }

  /** Another primary: what is to be reached is its present offset. */
  void beginAgain(long now) {
    if (!isOver()) {
      begin(now);
    }
  }

  /**
   * The primary said how far it is, if it can say that.
   *
   * @param askedAt when it was asked; an earlier offset may be one of before the restart
   * @return whether this was the first word on what the replica must reach
   */
  public boolean takeTarget(Optional<History> primary, long askedAt) {
    if (target != UNKNOWN || askedAt == Times.NEVER || askedAt < since) {
      return false;
    }
    target = primary.map(History::offset).orElse(NOTHING);
    return true;
  }

  /** The replica said how far it has read what the primary writes. */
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
