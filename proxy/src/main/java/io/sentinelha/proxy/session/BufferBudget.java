package io.sentinelha.proxy.session;

import java.util.concurrent.atomic.AtomicLong;

/** The memory that the large buffers of all sessions may use together. Thread-safe. */
public final class BufferBudget {
  /** Smaller buffers are not counted, so that one greedy client cannot starve ordinary ones. */
  private static final int FREE_BYTES = 256 << 10;

  static final BufferBudget UNLIMITED = new BufferBudget(Long.MAX_VALUE);

  private final long limit;
  private final AtomicLong used = new AtomicLong();

  public BufferBudget(long limit) {
    this.limit = limit;
  }

  /** Reserves memory for one buffer; if that fails, nothing is reserved. */
  public boolean reserve(long bytes) {
    if (bytes <= FREE_BYTES || used.addAndGet(bytes) <= limit) {
      return true;
    }
    used.addAndGet(-bytes);
    return false;
  }

  /** Returns exactly what one call of {@link #reserve} has reserved. */
  public void release(long bytes) {
    if (bytes > FREE_BYTES) {
      used.addAndGet(-bytes);
    }
  }

  public long used() {
    return used.get();
  }
}
