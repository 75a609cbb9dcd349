package io.sentinelha.resp.lines;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Converts between a file's content and its lines as byte strings (one character per byte). */
public final class ConfigLines {

  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  private ConfigLines() {}

  /** Splits at line feeds, and strips trailing whitespace and a leading byte order mark. */
  public static List<String> of(byte[] content) {
    String all = new String(content, StandardCharsets.ISO_8859_1);
    String text = all.startsWith(BYTE_ORDER_MARK) ? all.substring(BYTE_ORDER_MARK.length()) : all;
    List<String> lines = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      lines.add(trimEnd(line));
    }
    if (lines.get(lines.size() - 1).isEmpty()) {
      lines.remove(lines.size() - 1); // The final line feed does not start a line.
    }
    return lines;
  }

  /** Whether the content looks like UTF-16. */
  public static boolean isUtf16(byte[] content) {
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
