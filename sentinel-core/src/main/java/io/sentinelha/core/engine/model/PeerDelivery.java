package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.context.EngineTime;

/** Tracks whether a peer has confirmed the latest pause or list of removals, and when to resend. */
public final class PeerDelivery {

  private static final long RETRY_MILLIS = 5_000;

  private long confirmed;
  private long sent;
  private long sentAt = EngineTime.NEVER;

  public boolean hasConfirmed(long stamp) {
    return confirmed >= stamp;
  }

  /** When to send this version. */
  public long dueAt(long stamp) {
    return sent == stamp && sentAt != EngineTime.NEVER ? sentAt + RETRY_MILLIS : EngineTime.NEVER;
  }

  public void sent(long stamp, long now) {
    sent = stamp;
    sentAt = now;
  }

  public void confirmed(long stamp) {
    confirmed = Math.max(confirmed, stamp);
  }

  /** The peer may have restarted, so everything is sent again. */
  void connectionRenewed() {
    confirmed = 0;
    sentAt = EngineTime.NEVER;
  }
}
