package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;

/**
 * Keeps a connection's incomplete TLS record on the heap, in no more space than one read beyond it.
 * Netty's own buffer grows to 512 kB of direct memory for every connection that sends steadily.
 */
final class TlsRecordBuffer implements ByteToMessageDecoder.Cumulator {

  private static final TlsRecordBuffer INSTANCE = new TlsRecordBuffer();

  private TlsRecordBuffer() {}

  static SslHandler usedBy(SslHandler handler) {
    handler.setCumulator(INSTANCE);
    return handler;
  }

  @Override
  public ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf rest, ByteBuf received) {
    try {
      byte[] both = new byte[rest.readableBytes() + received.readableBytes()];
      return Unpooled.wrappedBuffer(both).clear().writeBytes(rest).writeBytes(received);
    } finally {
      rest.release();
      received.release();
    }
  }
}
