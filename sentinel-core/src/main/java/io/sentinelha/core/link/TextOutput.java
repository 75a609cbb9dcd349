package io.sentinelha.core.link;

import io.lettuce.core.output.CommandOutput;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes a reply of one line or one bulk. Lettuce's StatusOutput would bypass the codec. */
final class TextOutput extends CommandOutput<String, String, String> {

  TextOutput() {
    super(BulkUtf8Codec.INSTANCE, null);
  }

  @Override
  public void set(@Nullable ByteBuffer buffer) {
    output = buffer == null ? null : codec.decodeValue(buffer);
  }
}
