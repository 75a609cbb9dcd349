package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * Validates names and values, with one rule for commands, configuration files and hellos, so that
 * whatever is accepted can be saved and read back. Lengths are in bytes.
 *
 * <p>A name (of a master, a command or a supervisor) is UTF-8 without control characters. A value,
 * such as a password, is any bytes. As in Redis 8.6 and later, a command may not contain ASCII
 * control characters, but a file may have them in quotes.
 */
public final class TextValidator {

  public static final int MAX_NAME_BYTES = 1_024;

  /** Leaves room for tokens used as passwords, which have a few thousand bytes. */
  public static final int MAX_VALUE_BYTES = 65_536;

  private static final int MAX_SHOWN = 256;

  private TextValidator() {}

  /** Why this is not a valid master name; empty if it is valid. */
  public static Optional<String> masterNameError(String name) {
    // A comma separates the fields of a hello. Redis accepts such a name, then finds no peers.
    return nameError(name)
        .or(() -> name.indexOf(',') < 0 ? Optional.empty() : Optional.of("it contains a comma"));
  }

  /** Why this is not a valid name; empty if it is valid. */
  public static Optional<String> nameError(String name) {
    if (name.isEmpty()) {
      return Optional.of("it is empty");
    }
    if (isLonger(name, MAX_NAME_BYTES)) {
      return Optional.of("it is longer than " + MAX_NAME_BYTES + " bytes");
    }
    if (name.codePoints().anyMatch(Character::isISOControl)) {
      return Optional.of("it contains a control character");
    }
    return name.codePoints().anyMatch(TextValidator::isInvalidByte)
        ? Optional.of("it is not UTF-8")
        : Optional.empty();
  }

  /**
   * Whether this is a valid supervisor id: a name without spaces or commas, which would break
   * hellos and configuration lines, and without the Unicode replacement character.
   */
  public static boolean isId(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c <= ' ' || c > '~' || c == ',') {
        return isUnusualId(text);
      }
    }
    return !text.isEmpty() && text.length() <= MAX_NAME_BYTES;
  }

  private static boolean isUnusualId(String text) {
    return masterNameError(text).isEmpty()
        && text.codePoints()
            .noneMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0xfffd);
  }

  public static boolean hasControl(String value) {
    return value.chars().anyMatch(c -> c < 0x20 || c == 0x7f);
  }

  /** Whether the UTF-8 encoding has more bytes than this. */
  public static boolean isLonger(String text, int bytes) {
    return text.length() > bytes
        || (text.length() > bytes / 3
            && text.codePoints().map(TextValidator::length).sum() > bytes);
  }

  /** In UTF-8. */
  private static int length(int codePoint) {
    if (codePoint < 0x80 || isInvalidByte(codePoint)) {
      return 1;
    }
    return codePoint < 0x800 ? 2 : codePoint < 0x10000 ? 3 : 4;
  }

  /** A lone surrogate represents a byte that is not valid UTF-8. */
  private static boolean isInvalidByte(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  /** Escapes and truncates untrusted text for use in a message. */
  public static String printable(String text) {
    return visible(truncate(text));
  }

  /** Escapes control and invisible characters, so that the text is one visible line. */
  public static String visible(String text) {
    StringBuilder shown = new StringBuilder();
    text.codePoints().forEach(c -> append(shown, c));
    return shown.toString();
  }

  /** Puts a text in double quotes, with a backslash before each quote and backslash in it. */
  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Truncates a long text. */
  public static String truncate(String text) {
    int length = text.codePointCount(0, text.length());
    return length <= MAX_SHOWN
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN))
            + "... ("
            + length
            + " characters)";
  }

  private static void append(StringBuilder shown, int c) {
    switch (Character.getType(c)) {
      case Character.SURROGATE -> shown.append(String.format("\\x%02x", c & 0xff));
      case Character.CONTROL -> shown.append(String.format("\\x%02x", c));
      case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
          shown.append(String.format("\\u%04x", c));
      default -> shown.appendCodePoint(c);
    }
  }
}
