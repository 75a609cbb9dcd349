package io.sentinelha.core.bus;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait for a node, the oldest first. Beyond a bound the oldest are dropped: what is
 * newer says more. Any thread may use it.
 */
final class Outbox {

  /** What a message costs beside its bytes, about. */
  static final int COST = 64;

  private final int most;
  private final Deque<byte[]> messages = new ArrayDeque<>();
  private long size;

  /**
   * An empty one.
   *
   * @param most bytes; more than the longest message
   */
  Outbox(int most) {
    this.most = most;
  }

  /** Whether it was empty: somebody must be told then that it is not. */
  synchronized boolean add(byte[] message) {
    boolean wasEmpty = messages.isEmpty();
    messages.add(message);
    size += message.length + COST;
    while (size > most && messages.size() > 1) {
      size -= messages.remove().length + COST;
    }
    return wasEmpty;
  }

  /** Null when there is none. */
  synchronized byte @Nullable [] poll() {
    byte[] message = messages.poll();
    if (message != null) {
      size -= message.length + COST;
    }
    return message;
  }

  synchronized boolean isEmpty() {
    return messages.isEmpty();
  }
}
