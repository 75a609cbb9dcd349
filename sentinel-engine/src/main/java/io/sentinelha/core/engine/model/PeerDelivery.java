package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.context.EngineContext;

/** Delivers the latest pause or list of removals to one Sentinel HA peer, once per connection. */
public final class PeerDelivery {

  private static final long RETRY_MILLIS = 5_000;

  private long confirmed;
  private long sent;
  private long retryAt = EngineTime.NEVER;

  public boolean hasConfirmed(long version) {
    return confirmed >= version;
  }

  /** Whether to send this version now; it then counts as sent. */
  public boolean begin(EngineContext ctx, PeerSupervisor peer, long version) {
    if (!peer.isSentinelHa
        || hasConfirmed(version)
        || !peer.link.canSend(peer.references())
        || (sent == version && !ctx.isDue(retryAt))) {
      return false;
    }
    sent = version;
    retryAt = ctx.now + RETRY_MILLIS;
    ctx.wakeAt(retryAt);
    return true;
  }

  public void confirmed(long version) {
    confirmed = Math.max(confirmed, version);
  }

  /** The peer may have restarted, so everything is sent again. */
  void connectionRenewed() {
    confirmed = 0;
    retryAt = EngineTime.NEVER;
  }
}
