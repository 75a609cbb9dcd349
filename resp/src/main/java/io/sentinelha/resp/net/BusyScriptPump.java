package io.sentinelha.resp.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;

/**
 * Polls the sockets while a long script runs, so that other clients get replies, and postpones the
 * events that must wait until the script ends.
 */
public final class BusyScriptPump {

  private final ArrayDeque<Runnable> postponed = new ArrayDeque<>();
  private boolean isPolling;

  BusyScriptPump() {}

  void poll(EventLoop loop) {
    if (loop instanceof PollingLoop polling) {
      isPolling = true;
      try {
        polling.poll();
      } finally {
        isPolling = false;
      }
    }
  }

  public boolean isPolling() {
    return isPolling;
  }

  /** Handles an event after the long command, and reads no more of its channel until then. */
  public void postpone(Channel channel, Runnable event) {
    if (channel.config().isAutoRead()) {
      channel.config().setAutoRead(false);
      postponed.add(() -> channel.config().setAutoRead(true));
    }
    postponed.add(event);
  }

  void runPostponed() {
    for (Runnable next = postponed.poll(); next != null; next = postponed.poll()) {
      next.run();
    }
  }
}
