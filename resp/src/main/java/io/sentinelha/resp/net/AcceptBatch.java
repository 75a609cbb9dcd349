package io.sentinelha.resp.net;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Makes a listener accept all waiting connections in one event loop iteration. Netty's epoll
 * transport accepts only one, so on a busy server a supervisor would queue for many seconds.
 */
final class AcceptBatch extends DefaultMaxMessagesRecvByteBufAllocator {

  /** As in Redis. */
  private static final int MAX_ACCEPTS = 1000;

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      private int accepted;

      @Override
      public void reset(ChannelConfig config) {
        super.reset(config);
        accepted = 0;
      }

      @Override
      public int guess() {
        return 0; // A listener reads no bytes.
      }

      @Override
      public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
        return ++accepted < MAX_ACCEPTS;
      }
    };
  }
}
