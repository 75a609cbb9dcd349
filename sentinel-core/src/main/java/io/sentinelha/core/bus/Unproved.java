package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The connections whose other end has not proved yet that it knows the secret. When there are too
 * many the oldest goes: a member proves it at once, so that those who only wait cannot keep it out.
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

  /** Closes them all. */
  void close() {
    List.copyOf(channels).forEach(Channel::close);
  }

  /** It has proved it. */
  void remove(Channel channel) {
    channels.remove(channel);
  }
}
