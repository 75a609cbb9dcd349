package io.sentinelha.core.link;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * Allocates small buffers that grow on demand. Lettuce keeps a 64 KiB read buffer per connection,
 * although replies are at most a few kilobytes. With thousands of nodes, those buffers would take
 * most of the memory.
 */
final class SmallBufferAllocator extends AbstractByteBufAllocator {
  private static final int FIRST_CAPACITY = 512;

  private final ByteBufAllocator delegate;

  SmallBufferAllocator(ByteBufAllocator delegate) {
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

  /** Socket read buffers keep the size that the channel estimated. */
  @Override
  public ByteBuf ioBuffer(int initialCapacity, int maxCapacity) {
    return delegate.ioBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return delegate.isDirectBufferPooled();
  }
}
