package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.sentinelha.resp.BufferPool;

/**
 * A client's query buffer: bytes received but not yet executed. It holds a pooled array only while
 * it is not empty.
 */
final class QueryBuffer {

  private static final byte[] NONE = new byte[0];

  /** In a small heap, ZGC and G1 give a larger array whole regions of up to that size. */
  private static final int UNPADDED_BYTES = 256 << 10;

  private static final long REGION_BYTES = 2 << 20;

  private final InputBudget budget;
  private byte[] bytes = NONE;
  private int from;
  private int to;

  QueryBuffer(InputBudget budget) {
    this.budget = budget;
  }

  /** The heap that an array of this length may take. */
  static long footprint(long length) {
    return length <= UNPADDED_BYTES ? length : (length / REGION_BYTES + 1) * REGION_BYTES;
  }

  int length() {
    return to - from;
  }

  /** The unused capacity in bytes. */
  int free() {
    return bytes.length - length();
  }

  byte[] bytes() {
    return bytes;
  }

  int from() {
    return from;
  }

  int to() {
    return to;
  }

  /** Copies the unprocessed part of a shared array. This buffer must be empty. */
  void copyFrom(byte[] others, int start, int end, int minCapacity, BufferPool buffers) {
    replace(buffers.acquire(Math.max(end - start, minCapacity)), buffers);
    System.arraycopy(others, start, bytes, 0, end - start);
    to = end - start;
  }

  /** Moves the content to the start of {@code other}. */
  void moveTo(byte[] other, BufferPool buffers) {
    System.arraycopy(bytes, from, other, 0, length());
    clear(buffers);
  }

  /**
   * Appends received bytes.
   *
   * @param wanted the size of the incomplete request, as far as it is known
   */
  void append(ByteBuf more, int length, int wanted, BufferPool buffers) {
    if (bytes.length - to < length) {
      int size = length();
      // Doubling just before the known end of a request would hold twice its size.
      long step = wanted >= (long) size + length ? size / 8 : size;
      long grown = size + Math.max(length, step);
      long hoped = Math.min(wanted, 2L * size + NetServer.READ_BUFFER_BYTES);
      long enough = Math.min(Math.max(grown, hoped), Integer.MAX_VALUE - 8L);
      byte[] larger = buffers.acquire((int) enough);
      System.arraycopy(bytes, from, larger, 0, size);
      replace(larger, buffers);
      from = 0;
      to = size;
    }
    more.readBytes(bytes, to, length);
    to += length;
  }

  /** Discards the bytes before {@code end}, which have been executed. */
  void consumeTo(int end, BufferPool buffers) {
    from = end;
    if (from >= to) { // It may have been cleared meanwhile.
      clear(buffers);
    }
  }

  void clear(BufferPool buffers) {
    if (bytes.length > 0) {
      replace(NONE, buffers);
    }
    from = 0;
    to = 0;
  }

  private void replace(byte[] other, BufferPool buffers) {
    budget.resized(footprint(other.length) - footprint(bytes.length));
    buffers.release(bytes);
    bytes = other;
  }
}
