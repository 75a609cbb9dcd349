package io.sentinelha.core.link;

import io.lettuce.core.codec.StringCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes UTF-8 after one copy. Lettuce's codec reads a direct buffer byte by byte, which for an
 * INFO reply takes as long as parsing it.
 */
final class BulkUtf8Codec extends StringCodec {

  static final StringCodec INSTANCE = new BulkUtf8Codec();

  private BulkUtf8Codec() {
    super(StandardCharsets.UTF_8);
  }

  @Override
  public String decodeKey(ByteBuffer buffer) {
    return decodeValue(buffer);
  }

  @Override
  public String decodeValue(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(buffer.position(), bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
