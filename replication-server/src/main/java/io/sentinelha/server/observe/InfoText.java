package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.ReplyBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** The bytes of an INFO reply. The buffer is reused, and numbers never become strings. */
final class InfoText implements BiConsumer<String, Object> {

  private byte[] bytes = new byte[0];
  private int length;

  void clear() {
    length = 0;
  }

  void beginSection(String name) {
    append(length == 0 ? "# " : "\r\n# ");
    append(name);
    endLine();
  }

  /** The field has one character per byte. */
  @Override
  @SuppressWarnings("deprecation") // The only way to copy a string without allocating.
  public void accept(String field, Object value) {
    int size = field.length();
    reserve(size);
    field.getBytes(0, size, bytes, length);
    length += size;
    bytes[length++] = ':';
    if (value instanceof Long || value instanceof Integer) {
      length = Numbers.write(bytes, length, ((Number) value).longValue());
    } else {
      append(String.valueOf(value));
    }
    endLine();
  }

  private void append(String text) {
    byte[] encoded = text.getBytes(UTF_8);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, length, encoded.length);
    length += encoded.length;
  }

  /** Adds space for a colon, a number and a line end. */
  private void reserve(int size) {
    int needed = length + size + Numbers.MAX_LENGTH + 3;
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * needed);
    }
  }

  private void endLine() {
    bytes[length++] = '\r';
    bytes[length++] = '\n';
  }

  void writeTo(ReplyBuffer reply) {
    reply.verbatim("txt", bytes, length);
  }
}
