package io.sentinelha.metrics;

import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the number of HTTP connections. At the limit, the connection that has been idle longest is
 * closed, so that keep-alive clients cannot lock out health checks. Used on one thread only.
 */
final class HttpConnectionSlots {

  private final int limit;
  private final Set<Channel> busy = new HashSet<>();
  private final Set<Channel> idle = new LinkedHashSet<>();

  HttpConnectionSlots(int limit) {
    this.limit = limit;
  }

  /** Returns false if every slot is taken by a connection that is receiving a response. */
  @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
  boolean admit(Channel channel) {
    if (busy.size() >= limit) {
      return false;
    }
    if (busy.size() + idle.size() >= limit) {
      Channel oldest = idle.iterator().next();
      release(oldest);
      oldest.close();
    }
    idle.add(channel);
    return true;
  }

  void markBusy(Channel channel) {
    if (idle.remove(channel)) {
      busy.add(channel);
    }
  }

  void markIdle(Channel channel) {
    if (busy.remove(channel)) {
      idle.add(channel);
    }
  }

  void release(Channel channel) {
    busy.remove(channel);
    idle.remove(channel);
  }
}
