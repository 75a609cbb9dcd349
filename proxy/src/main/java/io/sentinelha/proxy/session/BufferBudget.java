package io.sentinelha.proxy.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the buffers of all sessions may use together. Thread-safe.
 *
 * <p>Once half of it is in use it is <em>scarce</em>, and the proxy stops reading. The other half
 * lets requests that have begun to arrive finish, and keeps small requests flowing.
 */
public final class BufferBudget {
  /** Never refused, so that one greedy client cannot get ordinary ones disconnected. */
  private static final int SMALL_BYTES = 4 << 10;

  private volatile long limit;
  private final AtomicLong used = new AtomicLong();

  public BufferBudget(long limit) {
    this.limit = limit;
  }

  long limit() {
    return limit;
  }

  public void setLimit(long bytes) {
    limit = bytes;
  }

  /** Reserves memory for one buffer; if that fails, nothing is reserved. */
  boolean reserve(long bytes) {
    if (used.addAndGet(bytes) <= limit || bytes <= SMALL_BYTES) {
      return true;
    }
    used.addAndGet(-bytes);
    return false;
  }

  /** Counts memory that is already allocated, or with a negative number, freed. */
  public void charge(long bytes) {
    if (bytes != 0) {
      used.addAndGet(bytes);
    }
  }

  void release(long bytes) {
    charge(-bytes);
  }

  public boolean isScarce() {
    return used.get() > limit / 2;
  }

  public boolean isNearlyExhausted() {
    return used.get() > limit - limit / 4;
  }

  public boolean isExhausted() {
    return used.get() > limit;
  }

  public long used() {
    return used.get();
  }
}
