package io.sentinelha.proxy;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.sentinelha.proxy.session.BufferBudget;

/**
 * Sizes the buffers for reads from sockets. They begin small, because a request keeps its buffer
 * until it is answered, and in a switch every client can be waiting at once. They stay small while
 * memory is scarce, because thousands of connections may each read once more.
 */
final class ReadSizes extends DefaultMaxMessagesRecvByteBufAllocator {
  private static final int SMALLEST = 256;
  private static final int LARGEST = 64 << 10;
  private static final int LARGEST_IF_SCARCE = 1 << 10;
  private static final int READS_IN_A_ROW = 16;

  private final BufferBudget budget;

  ReadSizes(BufferBudget budget) {
    super(READS_IN_A_ROW);
    this.budget = budget;
  }

  @Override
  public MaxMessageHandle newHandle() {
    return new MaxMessageHandle() {
      private int size = SMALLEST;

      @Override
      public int guess() {
        return size > LARGEST_IF_SCARCE && budget.isScarce() ? LARGEST_IF_SCARCE : size;
      }

      @Override
      public void lastBytesRead(int bytes) {
        if (bytes >= size) {
          size = Math.min(LARGEST, 4 * size);
        }
        super.lastBytesRead(bytes);
      }

      @Override
      public void readComplete() {
        if (totalBytesRead() < size / 4) {
          size = Math.max(SMALLEST, size / 2);
        }
      }
    };
  }
}
