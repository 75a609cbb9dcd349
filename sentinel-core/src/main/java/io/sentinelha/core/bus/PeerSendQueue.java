package io.sentinelha.core.bus;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe, bounded queue of the messages for one node. On overflow the oldest are dropped,
 * because newer ones supersede them.
 */
final class PeerSendQueue {

  /** The approximate memory overhead of a message, in bytes. */
  static final int COST = 64;

  private final int capacity;
  private final Deque<byte[]> messages = new ArrayDeque<>();
  private long size;

  /**
   * @param capacity the capacity in bytes; more than the longest message
   */
  PeerSendQueue(int capacity) {
    this.capacity = capacity;
  }

  /** Returns whether the queue was empty, in which case the sender must be woken. */
  synchronized boolean add(byte[] message) {
    boolean wasEmpty = messages.isEmpty();
    messages.add(message);
    size += message.length + COST;
    while (size > capacity && messages.size() > 1) {
      size -= messages.remove().length + COST;
    }
    return wasEmpty;
  }

  synchronized byte @Nullable [] poll() {
    byte[] message = messages.poll();
    if (message != null) {
      size -= message.length + COST;
    }
    return message;
  }
}
