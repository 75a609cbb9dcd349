package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.TooLongFrameException;
import java.util.List;

/**
 * Splits the byte stream into frames with a four-byte length prefix. Only short frames are allowed
 * until the other end has authenticated.
 */
final class BusFrameDecoder extends ByteToMessageDecoder {

  private int maxLength = BusLimits.MAX_HANDSHAKE_FRAME_BYTES;

  /** Allows full-size messages from the next frame on. */
  void authenticated() {
    maxLength = BusLimits.MAX_MESSAGE_BYTES + FrameMac.OVERHEAD;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 0 || length > maxLength) {
      in.skipBytes(in.readableBytes());
      throw new TooLongFrameException(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes exceeds the limit of "
              + maxLength);
    }
    if (in.readableBytes() - Integer.BYTES >= length) {
      in.skipBytes(Integer.BYTES);
      out.add(in.readRetainedSlice(length));
    }
  }

  /** Sends the parts as one frame. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure reaches exceptionCaught.
  static void send(ChannelHandlerContext context, byte[]... parts) {
    ByteBuf body = Unpooled.wrappedBuffer(parts);
    ByteBuf frame = context.alloc().buffer().writeInt(body.readableBytes()).writeBytes(body);
    context.writeAndFlush(frame, context.voidPromise());
  }
}
