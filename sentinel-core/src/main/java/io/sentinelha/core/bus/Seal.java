package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.sentinelha.core.cluster.Hmac;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the frames of one direction of one connection as they were sent: each has its number
 * and an HMAC by a key that only both ends know. One that was changed, repeated, left out, moved or
 * sent back does not fit.
 *
 * <p>A sealed frame: its number (8 bytes), the message, the HMAC of both (32 bytes).
 */
final class Seal {

  /** What a frame needs beside the message. */
  static final int OVERHEAD = Long.BYTES + Hmac.LENGTH;

  private final Mac mac;
  private long number;

  Seal(byte[] key) {
    this.mac = Hmac.by(key);
  }

  /** The next frame, with its length in front. */
  ByteBuf close(ByteBufAllocator allocator, byte[] message) {
    byte[] head = head();
    mac.update(head);
    byte[] proof = mac.doFinal(message);
    int length = message.length + OVERHEAD;
    return allocator
        .buffer(Integer.BYTES + length)
        .writeInt(length)
        .writeBytes(head)
        .writeBytes(message)
        .writeBytes(proof);
  }

  private byte[] head() {
    return ByteBuffer.allocate(Long.BYTES).putLong(number++).array();
  }

  /** The message in the next frame, without its length; null if it is not the one that was sent. */
  byte @Nullable [] open(ByteBuf frame) {
    if (frame.readableBytes() < OVERHEAD) {
      return null;
    }
    byte[] head = new byte[Long.BYTES];
    byte[] message = new byte[frame.readableBytes() - OVERHEAD];
    frame.readBytes(head).readBytes(message);
    byte[] expected = head();
    mac.update(expected);
    boolean fits =
        MessageDigest.isEqual(ByteBufUtil.getBytes(frame), mac.doFinal(message))
            && MessageDigest.isEqual(head, expected);
    return fits ? message : null;
  }
}
