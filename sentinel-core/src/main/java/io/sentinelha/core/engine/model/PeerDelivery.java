package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Times;

/** Tracks whether a peer has confirmed the latest pause or list of removals, and when to resend. */
public final class PeerDelivery {

  private static final long RETRY_MILLIS = 5_000;

  private long taken;
  private long told;
  private long toldAt = Times.NEVER;

  public boolean hasTaken(long stamp) {
    return taken >= stamp;
  }

  /** When to send this version. */
  public long dueAt(long stamp) {
    return told == stamp && toldAt != Times.NEVER ? toldAt + RETRY_MILLIS : Times.NEVER;
  }

  public void told(long stamp, long now) {
    told = stamp;
    toldAt = now;
  }

  public void taken(long stamp) {
    taken = Math.max(taken, stamp);
  }

  /** The peer may have restarted, so everything is sent again. */
  void connectionRenewed() {
    taken = 0;
    toldAt = Times.NEVER;
  }

  void pass(Archive archive) {
    taken = archive.number(taken);
    told = archive.number(told);
    toldAt = archive.number(toldAt);
  }
}
