package io.sentinelha.resp.lines;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.QuotedTokens;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits configuration lines into arguments and quotes them, by Redis's rules. Lines and arguments
 * are byte strings (one character per byte); {@link #toText} and {@link #toBytes} convert them.
 *
 * @see QuotedTokens
 */
public final class ConfigTokens {

  private ConfigTokens() {}

  /** Splits a line; empty if a quote is unclosed or a closing quote is not followed by a space. */
  public static Optional<List<String>> split(String line) {
    byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
    byte @Nullable [][] words = QuotedTokens.split(bytes, 0, bytes.length);
    return Optional.ofNullable(words)
        .map(all -> Stream.of(all).map(w -> new String(w, StandardCharsets.ISO_8859_1)).toList());
  }

  /** The index of the first non-whitespace character at or after {@code from}. */
  public static int skipWhitespace(String line, int from) {
    int at = from;
    while (at < line.length() && isBlank(line.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  /** The inverse of {@link #split}. Arguments are quoted only where necessary. */
  public static String join(List<String> words) {
    return words.stream().map(ConfigTokens::quote).collect(Collectors.joining(" "));
  }

  /**
   * Quotes an argument if necessary. Bytes above 127 are quoted although Redis does not need that,
   * because other tools split at locale-specific spaces.
   */
  public static String quote(String word) {
    return needsQuotes(word)
        ? QuotedTokens.inQuotes(word.getBytes(StandardCharsets.ISO_8859_1), true)
        : word;
  }

  private static boolean needsQuotes(String word) {
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c <= ' ' || c > '~' || c == '"' || c == '\'') {
        return true;
      }
    }
    return word.isEmpty();
  }

  /** Converts to lower case, unless the byte string contains non-ASCII bytes. */
  public static String lowerCase(String bytes) {
    return isAscii(bytes) ? bytes.toLowerCase(Locale.ROOT) : bytes;
  }

  /** Encodes text as a byte string. */
  public static String toBytes(String text) {
    return isAscii(text) ? text : new String(ByteText.toBytes(text), StandardCharsets.ISO_8859_1);
  }

  /** Decodes a byte string; empty if it is not valid UTF-8. */
  public static Optional<String> toText(String bytes) {
    return Optional.of(toAnyText(bytes)).filter(ByteText::isUtf8);
  }

  /** Decodes any byte string such that {@link #toBytes} restores it. */
  public static String toAnyText(String bytes) {
    return isAscii(bytes) ? bytes : ByteText.of(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 127) {
        return false;
      }
    }
    return true;
  }
}
