package io.sentinelha.server.replication.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Carries RDB bytes from the engine's thread, which never blocks, to the loader thread, which reads
 * them as a stream. The producer must pause while {@link #isFull} is true.
 */
public final class RdbPipe extends InputStream {

  private static final long HIGH_WATER_BYTES = 4 << 20;
  private static final long LOW_WATER_BYTES = 1 << 20;
  private static final int PART = 64 << 10;

  /** Each buffer has its own overhead, and a master may send one byte at a time. */
  private static final int MAX_BUFFERS = 4096;

  /** How many consumed buffers to keep for reuse. */
  private static final int MAX_FREE_BUFFERS = (int) (HIGH_WATER_BYTES / PART);

  private final BlockingQueue<ByteBuffer> queue = new LinkedBlockingQueue<>();
  private final Queue<ByteBuffer> free = new ConcurrentLinkedQueue<>();
  private final AtomicLong pending = new AtomicLong();
  private volatile @Nullable String failure;

  /** Empty before the first buffer and at the end of the stream. */
  private ByteBuffer current = ByteBuffer.allocate(0);

  private boolean ended;

  RdbPipe() {}

  // --- The engine's thread ---

  /** Queues a copy of the bytes. */
  void put(byte[] bytes, int from, int count) {
    int at = from;
    int left = count;
    while (left > 0) {
      int size = Math.min(left, PART);
      ByteBuffer part = part(size);
      part.put(bytes, at, size).flip();
      pending.addAndGet(size);
      queue.add(part);
      at += size;
      left -= size;
    }
  }

  /** Small writes get their own buffer, so that they do not occupy a full-size one. */
  private ByteBuffer part(int size) {
    ByteBuffer used = size > PART / 8 ? free.poll() : null;
    if (used == null) {
      return ByteBuffer.allocate(size > PART / 8 ? PART : size);
    }
    return used.clear();
  }

  /** Signals the end of the stream. */
  void end() {
    queue.add(ByteBuffer.allocate(0));
  }

  /** Ends the stream with an error, which the reader gets as an exception. */
  public void fail(String reason) {
    failure = reason;
    queue.add(ByteBuffer.allocate(0));
  }

  /** Whether the reader is so far behind that the producer must pause. */
  public boolean isFull() {
    return pending.get() > HIGH_WATER_BYTES || queue.size() > MAX_BUFFERS;
  }

  /** Whether a paused producer may resume. */
  public boolean mayResume() {
    return pending.get() < LOW_WATER_BYTES && queue.size() < MAX_BUFFERS / 2;
  }

  // --- The loader thread ---

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    while (!current.hasRemaining() && !ended) {
      try {
        if (current.capacity() == PART && free.size() < MAX_FREE_BUFFERS) {
          free.add(current);
        }
        current = queue.take();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
      ended = !current.hasRemaining();
    }
    String reason = failure;
    if (reason != null) {
      throw new IOException(reason);
    }
    if (ended) {
      return -1;
    }
    int count = Math.min(length, current.remaining());
    current.get(into, from, count);
    pending.addAndGet(-count);
    return count;
  }
}
