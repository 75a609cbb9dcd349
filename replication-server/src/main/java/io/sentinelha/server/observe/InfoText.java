package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.ReplyBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongFunction;

/**
 * The bytes of an INFO reply. Few values change between two replies, so each reply overwrites the
 * previous one and skips the lines that are already in place. Field names have one character per
 * byte.
 */
public final class InfoText {

  private static final LongFunction<String> INTEGER = Long::toString;

  /** A line in the buffer. {@code source} is its text, or the format of its number. */
  private record Line(String field, long number, Object source, int start, int end) {}

  private byte[] bytes = new byte[0];
  private int length;
  private Line[] lines = new Line[0];
  private int count;
  private int previousCount;

  InfoText() {}

  void clear() {
    previousCount = count;
    count = 0;
    length = 0;
  }

  void beginSection(String name) {
    String prefix = length == 0 ? "#" : "\r\n#";
    if (!skip(prefix, 0, name)) {
      write(prefix, 0, name, " ", name);
    }
  }

  public void accept(String field, long value) {
    accept(field, value, INTEGER);
  }

  /** The format's result must depend only on the value. */
  public void accept(String field, long value, LongFunction<String> format) {
    if (!skip(field, value, format)) {
      write(field, value, format, ":", format.apply(value));
    }
  }

  public void accept(String field, Object value) {
    String text = value.toString();
    if (!skip(field, 0, text)) {
      write(field, 0, text, ":", text);
    }
  }

  /** Adds {@code field:value} lines that never change, which are then skipped as one. */
  public void constants(String block) {
    if (!skip("", 0, block)) {
      write("", 0, block, "", block.strip().replace("\n", "\r\n"));
    }
  }

  private boolean skip(String field, long number, Object source) {
    if (count >= previousCount) {
      return false;
    }
    Line old = lines[count];
    if (old.start != length
        || old.number != number
        || !Objects.equals(old.field, field)
        || !Objects.equals(old.source, source)) {
      return false;
    }
    length = old.end;
    count++;
    return true;
  }

  private void write(String field, long number, Object source, String separator, String text) {
    byte[] name = field.concat(separator).getBytes(ISO_8859_1);
    byte[] value = text.getBytes(UTF_8);
    int end = length + name.length + value.length + 2;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * end);
    }
    if (count == lines.length) {
      lines = Arrays.copyOf(lines, 2 * count + 1);
    }
    System.arraycopy(name, 0, bytes, length, name.length);
    System.arraycopy(value, 0, bytes, length + name.length, value.length);
    bytes[end - 2] = '\r';
    bytes[end - 1] = '\n';
    lines[count] = new Line(field, number, source, length, end);
    count++;
    length = end;
  }

  void writeTo(ReplyBuffer reply) {
    reply.verbatim("txt", bytes, length);
  }
}
