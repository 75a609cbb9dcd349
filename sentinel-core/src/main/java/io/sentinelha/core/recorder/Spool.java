package io.sentinelha.core.recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What is recorded and not yet written. The engine's thread puts in without waiting for the disk;
 * the writing thread takes out several times a second, or at once when much has come together.
 */
final class Spool {

  /** Bytes that belong behind each other; nobody changes them any more. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Part(boolean beginsSegment, byte[] bytes) {}

  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final long limit;
  private List<Part> waiting = new ArrayList<>();
  private long size;
  private boolean closed;

  /**
   * @param limit how many bytes may wait
   */
  Spool(long limit) {
    this.limit = limit;
  }

  /** Whether a segment can be begun: at most half of the room is taken. */
  synchronized boolean hasRoom() {
    return !closed && size <= limit / 2;
  }

  /** Takes a part, unless there is no room for it or nothing is taken any more. */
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

  /** What waits; after a while, if there is nothing, nothing. */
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

  /** Takes nothing more. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Whether nothing waits and nothing will come. */
  synchronized boolean isDone() {
    return closed && waiting.isEmpty();
  }
}
