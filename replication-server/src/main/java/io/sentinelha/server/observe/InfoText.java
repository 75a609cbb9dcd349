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

  @Override
  public void accept(String field, Object value) {
    append(field);
    bytes[length++] = ':';
    if (value instanceof Long || value instanceof Integer) {
      length = Numbers.write(bytes, length, ((Number) value).longValue());
    } else {
      append(String.valueOf(value));
    }
    endLine();
  }

  /** Leaves room for a colon, a number and a line end. */
  private void append(String text) {
    byte[] encoded = text.getBytes(UTF_8);
    int needed = length + encoded.length + Numbers.MAX_LENGTH + 3;
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * needed);
    }
    System.arraycopy(encoded, 0, bytes, length, encoded.length);
    length += encoded.length;
  }

  private void endLine() {
    bytes[length++] = '\r';
    bytes[length++] = '\n';
  }

  void writeTo(ReplyBuffer reply) {
    reply.verbatim("txt", bytes, length);
  }
}
