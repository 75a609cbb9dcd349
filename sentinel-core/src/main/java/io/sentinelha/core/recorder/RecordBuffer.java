package io.sentinelha.core.recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The bounded buffer between the engine thread and the segment writer. The engine never waits for
 * the disk; the writer drains it every 250 ms, or as soon as it is a quarter full.
 */
final class RecordBuffer {

  /** Consecutive bytes of a segment, which must not be modified. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Part(boolean beginsSegment, byte[] bytes) {}

  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final long limit;
  private List<Part> waiting = new ArrayList<>();
  private long size;
  private boolean closed;

  /**
   * @param limit the capacity in bytes
   */
  RecordBuffer(long limit) {
    this.limit = limit;
  }

  /** Whether a segment can be started: the buffer is at most half full. */
  synchronized boolean hasCapacity() {
    return !closed && size <= limit / 2;
  }

  /** Adds a part; false if the buffer is full or closed. */
  synchronized boolean offer(Part part) {
    boolean fits = size == 0 || size + part.bytes.length <= limit;
    if (closed || !fits) {
      return false;
    }
    waiting.add(part);
    size += part.bytes.length;
    if (size > limit / 4) {
      notifyAll();
    }
    return true;
  }

  /** Waits for up to one period, and returns the buffered parts, if any. */
  synchronized List<Part> take() throws InterruptedException {
    long end = System.nanoTime() + PERIOD_NANOS;
    while (!closed && size <= limit / 4 && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    List<Part> taken = waiting;
    waiting = new ArrayList<>();
    size = 0;
    return taken;
  }

  synchronized void close() {
    closed = true;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  synchronized boolean isDone() {
    return closed && waiting.isEmpty();
  }
}
