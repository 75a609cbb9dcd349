package io.sentinelha.proxy;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * While memory is scarce, lets one client of an I/O thread at a time finish its request. If all
 * stopped reading, the incomplete requests would never leave the proxy.
 */
final class ReadTurns<C> {
  /** A client that sends nothing for this long lets the next one go first. */
  static final long IDLE_MILLIS = 100;

  private final Set<C> waiting = new LinkedHashSet<>();
  private final Consumer<C> wake;
  private @Nullable C reader;
  private long readAt;

  /** Calls {@code wake} for a client whose turn has begun or has been taken away. */
  ReadTurns(Consumer<C> wake) {
    this.wake = wake;
  }

  /** Returns whether it is this client's turn. Otherwise the client is queued. */
  boolean request(C client, long now) {
    if (reader == null) {
      reader = client;
      readAt = now;
    } else if (!client.equals(reader)) {
      waiting.add(client);
    }
    return client.equals(reader);
  }

  boolean isTurnOf(C client) {
    return client.equals(reader);
  }

  void renew(C client, long now) {
    if (client.equals(reader)) {
      readAt = now;
    }
  }

  void withdraw(C client, long now) {
    if (client.equals(reader)) {
      next(now);
    } else {
      waiting.remove(client);
    }
  }

  void tick(long now) {
    C idle = reader;
    if (idle != null && !waiting.isEmpty() && now - readAt >= IDLE_MILLIS) {
      next(now);
      wake.accept(idle);
    }
  }

  private void next(long now) {
    reader = waiting.isEmpty() ? null : waiting.iterator().next();
    readAt = now;
    if (reader != null) {
      waiting.remove(reader);
      wake.accept(reader);
    }
  }
}
