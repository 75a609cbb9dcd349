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
final class Unproved {

  private final int most;
  private final Set<Channel> channels = new LinkedHashSet<>();

  Unproved(int most) {
    this.most = most;
  }

  void add(Channel channel) {
    channels.add(channel);
    channel.closeFuture().addListener(done -> channels.remove(channel));
    if (channels.size() > most) {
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
