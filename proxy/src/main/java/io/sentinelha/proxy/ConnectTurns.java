package io.sentinelha.proxy;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * While subscribers move, lets the clients with a request connect in turn. Thousands of their
 * handshakes at once would leave the subscribers no time, and only those have a deadline.
 */
final class ConnectTurns<C> {
  /** So many connect without waiting, which covers the busy connections of most applications. */
  static final int FREE = 64;

  private final ConnectWindow<C> window = new ConnectWindow<>();
  private final Set<C> waiting = new LinkedHashSet<>();
  private final Consumer<C> wake;
  private int free = FREE;

  /** Calls {@code wake} for a client that should ask again. */
  ConnectTurns(Consumer<C> wake) {
    this.wake = wake;
  }

  /** Returns whether the client may connect now. */
  boolean request(C client, long now) {
    if (free > 0) {
      free--;
    } else if (window.hasRoom()) {
      waiting.remove(client);
      window.onStarted(client, now);
    } else {
      waiting.add(client);
      return false;
    }
    return true;
  }

  /** A client that had asked is connected or gone. */
  void onEnded(C client) {
    window.cancel(client);
    waiting.remove(client);
    if (!waiting.isEmpty()) {
      C next = waiting.iterator().next();
      waiting.remove(next);
      wake.accept(next);
    }
  }

  void tick(long now) {
    window.tick(now);
  }

  /** The subscribers have moved. */
  void reset() {
    free = FREE;
    waiting.forEach(wake);
    waiting.clear();
  }
}
