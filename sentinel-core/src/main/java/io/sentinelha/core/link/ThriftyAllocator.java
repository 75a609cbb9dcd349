package io.sentinelha.core.link;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * Gives connections small buffers that grow. Each Lettuce connection asks for 64 KiB to read into
 * and keeps it for life, where a supervisor's replies are a few kilobytes at most and mostly seven
 * bytes; with two connections to each of thousands of nodes that is the bulk of all memory.
 */
final class ThriftyAllocator extends AbstractByteBufAllocator {
  private static final int FIRST_CAPACITY = 512;

  private final ByteBufAllocator delegate;

  ThriftyAllocator(ByteBufAllocator delegate) {
    super(/* preferDirect= */ true);
    this.delegate = delegate;
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return delegate.heapBuffer(Math.min(initialCapacity, FIRST_CAPACITY), maxCapacity);
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    return delegate.directBuffer(Math.min(initialCapacity, FIRST_CAPACITY), maxCapacity);
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return ioBuffer(initialCapacity, Integer.MAX_VALUE);
  }

  /** Filled by one read of the socket, whose size the channel has estimated: given as asked for. */
  @Override
  public ByteBuf ioBuffer(int initialCapacity, int maxCapacity) {
    return delegate.ioBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return delegate.isDirectBufferPooled();
  }
}
