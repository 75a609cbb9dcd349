package io.sentinelha.core.link;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.CommandOutput;
import io.sentinelha.resp.ByteText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a reply as a flat list of strings. They may be passwords, so every byte is kept and
 * {@link #toString} hides them.
 */
final class StringListOutput extends CommandOutput<String, String, List<String>> {

  StringListOutput() {
    super(StringCodec.UTF8, new ArrayList<>());
  }

  @Override
  public void set(@Nullable ByteBuffer buffer) {
    byte[] bytes = new byte[buffer == null ? 0 : buffer.remaining()];
    if (buffer != null) {
      buffer.get(bytes);
    }
    output.add(ByteText.of(bytes));
  }

  @Override
  public void set(long integer) {
    output.add(Long.toString(integer));
  }

  @Override
  public String toString() {
    return "StringListOutput";
  }
}
