package io.sentinelha.resp;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits and quotes the arguments of inline commands and configuration lines. Whitespace separates
 * arguments. Double quotes allow C escapes, and single quotes allow only {@code \'}. A closing
 * quote ends the argument.
 *
 * @see "redis: src/sds.c, sdssplitargs"
 */
public final class QuotedTokens {

  private final byte[] line;
  private final int end;
  private int at;

  private QuotedTokens(byte[] line, int from, int end) {
    this.line = line;
    this.at = from;
    this.end = end;
  }

  /** Splits a line. Returns null if a quote is unclosed or is not followed by whitespace. */
  public static byte @Nullable [][] split(byte[] line, int from, int end) {
    QuotedTokens words = new QuotedTokens(line, from, endOfText(line, from, end));
    List<byte[]> all = new ArrayList<>();
    while (words.skipWhitespace()) {
      byte[] word = words.next();
      if (word == null) {
        return null;
      }
      all.add(word);
    }
    return all.toArray(byte[][]::new);
  }

  /** A NUL byte ends the line. */
  private static int endOfText(byte[] line, int from, int end) {
    int at = from;
    while (at < end && line[at] != 0) {
      at++;
    }
    return at;
  }

  /** Quotes the text if it would not otherwise be read back as one argument. */
  public static String quoted(String text) {
    if (!text.isEmpty()
        && text.chars().allMatch(c -> c > '"' && c < 0x7f && c != '\'' && c != '\\')) {
      return text;
    }
    return inQuotes(ByteText.toBytes(text));
  }

  /** Quotes the bytes, escaping everything but printable ASCII. */
  public static String inQuotes(byte[] text) {
    return inQuotes(text, false);
  }

  /**
   * Quotes the bytes.
   *
   * @param keepsNonAscii whether bytes above 127 stay unescaped, one character each, so that UTF-8
   *     text remains readable
   */
  public static String inQuotes(byte[] text, boolean keepsNonAscii) {
    return '"' + escape(text, 0, text.length, keepsNonAscii) + '"';
  }

  /** A part of the text between the quotes. */
  public static String escape(byte[] text, int from, int to, boolean keepsNonAscii) {
    StringBuilder word = new StringBuilder(to - from);
    for (int i = from; i < to; i++) {
      int c = text[i] & 0xff;
      switch (c) {
        case '"', '\\' -> word.append('\\').append((char) c);
        case '\n' -> word.append("\\n");
        case '\r' -> word.append("\\r");
        case '\t' -> word.append("\\t");
        case '\b' -> word.append("\\b");
        case 7 -> word.append("\\a");
        default -> {
          if ((c >= ' ' && c < 0x7f) || (keepsNonAscii && c > 0x7f)) {
            word.append((char) c);
          } else {
            HexFormat.of().toHexDigits(word.append("\\x"), (byte) c);
          }
        }
      }
    }
    return word.toString();
  }

  private boolean skipWhitespace() {
    while (at < end && isWhitespace(line[at])) {
      at++;
    }
    return at < end;
  }

  private byte @Nullable [] next() {
    ByteArrayOutputStream word = new ByteArrayOutputStream();
    while (at < end && !endsToken(line[at])) {
      byte c = line[at++];
      if (c == '"' || c == '\'') {
        boolean closed = readQuoted(c, word);
        return closed && (at == end || isWhitespace(line[at])) ? word.toByteArray() : null;
      }
      word.write(c);
    }
    return word.toByteArray();
  }

  /** Returns whether the quote is closed. */
  private boolean readQuoted(byte quote, ByteArrayOutputStream word) {
    while (at < end) {
      byte c = line[at++];
      if (c == quote) {
        return true;
      }
      boolean isEscape = c == '\\' && at < end && (quote == '"' || line[at] == quote);
      word.write(isEscape ? escaped() : c);
    }
    return false;
  }

  private int escaped() {
    byte letter = line[at++];
    if (letter == 'x' && at + 1 < end) {
      int high = Character.digit(line[at], 16);
      int low = Character.digit(line[at + 1], 16);
      if (high >= 0 && low >= 0) {
        at += 2;
        return 16 * high + low;
      }
    }
    return switch (letter) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'a' -> 7;
      default -> letter;
    };
  }

  /**
   * Narrower than {@link #isWhitespace}: as in Redis, a vertical tab or form feed does not end a
   * token.
   */
  private static boolean endsToken(byte c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
  }

  /** The same as C's {@code isspace}. */
  private static boolean isWhitespace(byte c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }
}
