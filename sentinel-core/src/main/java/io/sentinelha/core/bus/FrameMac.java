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
 * Authenticates the frames of one direction of a connection, so that a modified, replayed, dropped,
 * reordered or reflected frame is detected.
 *
 * <p>A frame is a sequence number (8 bytes), the message, and the HMAC of both (32 bytes).
 */
final class FrameMac {

  static final int OVERHEAD = Long.BYTES + Hmac.LENGTH;

  private final Mac mac;
  private long number;

  FrameMac(byte[] key) {
    this.mac = Hmac.withKey(key);
  }

  /** Builds the next frame, including its length prefix. */
  ByteBuf sign(ByteBufAllocator allocator, byte[] message) {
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

  /** Verifies the next frame, given without its length prefix; null if it is invalid. */
  byte @Nullable [] verify(ByteBuf frame) {
    if (frame.readableBytes() < OVERHEAD) {
      return null;
    }
    byte[] head = new byte[Long.BYTES];
    byte[] message = new byte[frame.readableBytes() - OVERHEAD];
    frame.readBytes(head).readBytes(message);
    byte[] expected = head();
    mac.update(expected);
    boolean isValid =
        MessageDigest.isEqual(ByteBufUtil.getBytes(frame), mac.doFinal(message))
            && MessageDigest.isEqual(head, expected);
    return isValid ? message : null;
  }
}
