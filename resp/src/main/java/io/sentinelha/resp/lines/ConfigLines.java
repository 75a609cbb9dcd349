package io.sentinelha.resp.lines;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Converts between a file's content and its lines as byte strings (one character per byte). */
public final class ConfigLines {

  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  private static final int BUFFER_BYTES = 8 << 10;

  /** Roughly the heap that a line takes beyond its text. */
  private static final int LINE_OVERHEAD_BYTES = 100;

  private final List<String> lines = new ArrayList<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final long heapBytes;
  private final long maxLineMegabytes;
  private long usedBytes;

  private ConfigLines(long heapBytes) {
    this.heapBytes = heapBytes;
    this.maxLineMegabytes = Math.max(1, Math.min(16, (heapBytes >> 20) / 128));
  }

  public static List<String> read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /**
   * Splits at line feeds, and strips trailing whitespace and a leading byte order mark.
   *
   * @throws UnreadableTextException for UTF-16 or CR line endings, and before parsing could exhaust
   *     the heap
   */
  public static List<String> read(InputStream in) throws IOException {
    return read(in, Runtime.getRuntime().maxMemory());
  }

  static List<String> read(InputStream in, long heapBytes) throws IOException {
    return new ConfigLines(heapBytes).split(in);
  }

  private List<String> split(InputStream in) throws IOException {
    byte[] chunk = in.readNBytes(BUFFER_BYTES);
    if (isUtf16(chunk)) {
      throw new UnreadableTextException(0, "is UTF-16: save it as UTF-8");
    }
    while (chunk.length > 0) {
      int from = 0;
      for (int at = 0; at < chunk.length; at++) {
        if (chunk[at] == '\n') {
          append(chunk, from, at);
          endLine();
          from = at + 1;
        }
      }
      append(chunk, from, chunk.length);
      // A terminal reports the end of input only once.
      chunk = chunk.length < BUFFER_BYTES ? new byte[0] : in.readNBytes(BUFFER_BYTES);
    }
    endLine();
    if (lines.getLast().isEmpty()) {
      lines.removeLast(); // The final line feed does not start a line.
    }
    return lines;
  }

  private void append(byte[] chunk, int from, int to) throws UnreadableTextException {
    line.write(chunk, from, to - from);
    if (line.size() > maxLineMegabytes << 20) {
      throw new UnreadableTextException(
          lines.size() + 1,
          "is longer than " + maxLineMegabytes + " MiB: check that this is the right file");
    }
  }

  private void endLine() throws UnreadableTextException {
    String text = line.toString(StandardCharsets.ISO_8859_1);
    line.reset();
    boolean hasMark = lines.isEmpty() && text.startsWith(BYTE_ORDER_MARK);
    lines.add(trimEnd(hasMark ? text.substring(BYTE_ORDER_MARK.length()) : text));
    // Redis reads on after a CR, so it would take the next directive for a part of a comment.
    if (text.strip().indexOf('\r') >= 0) {
      throw new UnreadableTextException(lines.size(), "has CR line endings: convert them to LF");
    }
    usedBytes += text.length() + LINE_OVERHEAD_BYTES;
    // Parsing makes several copies.
    if (usedBytes > heapBytes / 5) {
      throw new UnreadableTextException(
          lines.size(),
          "makes the file too large for a heap of "
              + (heapBytes >> 20)
              + " MiB: shorten it, or raise -Xmx");
    }
  }

  /** Whether text begins like UTF-16, with or without a byte order mark. */
  private static boolean isUtf16(byte[] content) {
    if (content.length < 2) {
      return false;
    }
    int first = content[0] & 0xff;
    int second = content[1] & 0xff;
    boolean marked = (first == 0xff && second == 0xfe) || (first == 0xfe && second == 0xff);
    return marked || (first == 0) != (second == 0);
  }

  public static byte[] toBytes(List<String> lines) {
    String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Whether the line is blank or a comment. */
  public static boolean isBlankOrComment(String line) {
    int at = ConfigTokens.skipWhitespace(line, 0);
    return at == line.length() || line.charAt(at) == '#';
  }

  private static String trimEnd(String line) {
    int end = line.length();
    while (end > 0 && " \t\r".indexOf(line.charAt(end - 1)) >= 0) {
      end--;
    }
    return line.substring(0, end);
  }
}
