package io.sentinelha.resp.net;

import io.sentinelha.resp.server.loop.ReplicaFeed;
import org.jspecify.annotations.Nullable;

/** Applies {@code client-output-buffer-limit} to one client. */
final class OutputLimitCheck {

  /** Since when the soft limit is exceeded; 0 if it is not. */
  private long softSinceMillis;

  /**
   * Whether the client must be disconnected.
   *
   * @param feed null unless the client is a replica
   */
  boolean isExceeded(OutputLimits.Limit limit, @Nullable ReplicaFeed feed, long bytes, long now) {
    if (feed != null && bytes <= feed.allowance()) {
      softSinceMillis = 0;
      return false;
    }
    boolean isOverSoft = limit.soft() > 0 && bytes > limit.soft();
    if (!isOverSoft) {
      softSinceMillis = 0;
    } else if (softSinceMillis == 0) {
      softSinceMillis = now;
    }
    return (isOverSoft && now - softSinceMillis > 1000 * limit.softSeconds())
        || (limit.hard() > 0 && bytes > limit.hard());
  }
}
