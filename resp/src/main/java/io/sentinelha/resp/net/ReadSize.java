package io.sentinelha.resp.net;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** Tells Netty how much to read from one connection in an iteration of the event loop. */
final class ReadSize extends DefaultMaxMessagesRecvByteBufAllocator {

  private static final int READS_OF_LARGE_REQUEST = 16;

  private final InputReservation reservation;

  ReadSize(InputReservation reservation) {
    this.reservation = reservation;
  }

  /** Call after a read, with the size of the incomplete request as far as it is known. */
  void expect(int requestBytes) {
    maxMessagesPerRead(requestBytes > InputReservation.READ_BYTES ? READS_OF_LARGE_REQUEST : 1);
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return reservation.readBytes();
      }
    };
  }
}
