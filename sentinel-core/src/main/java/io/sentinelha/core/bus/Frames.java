package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.TooLongFrameException;
import java.util.List;

/**
 * Cuts what arrives into frames: a length of four bytes, and so many more. How long one may be
 * changes when the other end has proved that it knows the secret.
 */
final class Frames extends ByteToMessageDecoder {

  private int longest = Limits.LONGEST_UNPROVED;

  /** From the next frame on, they may be as long as a sealed message. */
  void trust() {
    longest = Limits.LONGEST_MESSAGE + Seal.OVERHEAD;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 0 || length > longest) {
      in.skipBytes(in.readableBytes());
      throw new TooLongFrameException(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes where "
              + longest
              + " are the most");
    }
    if (in.readableBytes() - Integer.BYTES >= length) {
      in.skipBytes(Integer.BYTES);
      out.add(in.readRetainedSlice(length));
    }
  }

  /** A frame with these parts. */
  static ByteBuf of(ChannelHandlerContext context, byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteBuf frame = context.alloc().buffer(Integer.BYTES + length).writeInt(length);
    for (byte[] part : parts) {
      frame.writeBytes(part);
    }
    return frame;
  }
}
