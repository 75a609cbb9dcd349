package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The inbound connections that have not authenticated yet. At the limit the oldest is closed: a
 * member authenticates at once, so idle connections cannot lock it out.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class PendingHandshakes {

  private final int limit;
  private final Set<Channel> channels = new LinkedHashSet<>();

  PendingHandshakes(int limit) {
    this.limit = limit;
  }

  void add(Channel channel) {
    channels.add(channel);
    channel.closeFuture().addListener(done -> channels.remove(channel));
    if (channels.size() > limit) {
      Iterator<Channel> oldest = channels.iterator();
      Channel gone = oldest.next();
      oldest.remove();
      gone.close();
    }
  }

  void close() {
    List.copyOf(channels).forEach(Channel::close);
  }

  void remove(Channel channel) {
    channels.remove(channel);
  }
}
