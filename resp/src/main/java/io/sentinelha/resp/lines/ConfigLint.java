package io.sentinelha.resp.lines;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Detects copy-and-paste and template errors in configuration lines: typographic quotes, invisible
 * characters and unexpanded variables. Messages never include the value, which is often a password.
 */
public final class ConfigLint {

  /** The warning for a file with secrets, worded to follow its name. */
  public static final String WORLD_READABLE =
      "contains passwords and is world-readable: run chmod 600 on it";

  private static final String TYPOGRAPHIC_QUOTES =
      "\u201c\u201d\u201e\u201f\u2018\u2019\u00ab\u00bb";

  /** Unicode spaces, which do not separate arguments, and zero-width characters. */
  private static final String INVISIBLE =
      "\u00a0\u00ad\u2002\u2003\u2007\u2009\u200b\u200c\u200d\u200e\u200f\u202f\u2060\u3000\ufeff";

  private static final Pattern UNFILLED = Pattern.compile("\\$\\{[^}]*}|\\{\\{.*}}");

  private static final Pattern SECRET =
      Pattern.compile(
          "(?im)^\\h*(?:(?:sentinel\\h+)?(?:[\\w.-]*(?:pass|secret)|masterauth|primaryauth)\\h+(?!\"\")|user\\h.*\\h\"?[>#])");

  private ConfigLint() {}

  /** Whether a configuration file has a password, a hash of one, or another secret. */
  public static boolean hasSecrets(byte[] content) {
    return SECRET.matcher(new String(content, StandardCharsets.ISO_8859_1)).find();
  }

  /** Returns a warning for a suspicious value, worded to follow the directive's name. */
  public static Optional<String> inValue(String value) {
    if (value.isEmpty()) {
      return Optional.empty();
    }
    char first = value.charAt(0);
    char last = value.charAt(value.length() - 1);
    if (TYPOGRAPHIC_QUOTES.indexOf(first) >= 0 || TYPOGRAPHIC_QUOTES.indexOf(last) >= 0) {
      return Optional.of(
          "has typographic quotes around a value, and they are part of it: use plain ones (\")");
    }
    OptionalInt invisible = invisible(value);
    if (invisible.isPresent()) {
      return Optional.of(
          "has an invisible character (" + code(invisible.getAsInt()) + ") in a value: retype it");
    }
    return UNFILLED.matcher(value).matches()
        ? Optional.of("has a value that looks like an unexpanded variable")
        : Optional.empty();
  }

  /** The warning for a directive that the same file sets again at {@code place}. */
  public static String overriddenAt(String place) {
    return "has no effect: " + place + " overrides it";
  }

  /** Explains an unknown directive name that contains '=' or an invisible character. */
  public static Optional<String> inName(String word) {
    int end = visiblePart(word).length();
    if (end < word.length() && word.charAt(end) == '=') {
      return Optional.of("is followed by '=' instead of a space");
    }
    OptionalInt invisible = invisible(word);
    if (end == 0) {
      return inInvalidLine(List.of(word));
    }
    return invisible.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "has an invisible character ("
                + code(invisible.getAsInt())
                + ") after it instead of a space");
  }

  /** Names an invisible character in a line that was rejected, because it is the likely cause. */
  public static Optional<String> inInvalidLine(List<String> arguments) {
    return invisible(String.join(" ", arguments)).stream()
        .mapToObj(
            c -> "has an invisible character (" + code(c) + "): retype the line with plain spaces")
        .findFirst();
  }

  /** The part before the first invisible character; the rest may be a secret. */
  public static String beforeInvisible(String word) {
    return word.split("[" + INVISIBLE + "]", 2)[0];
  }

  /** The part before the first '=' or invisible character; the rest may be a secret. */
  public static String visiblePart(String word) {
    return beforeInvisible(word).split("=", 2)[0];
  }

  private static OptionalInt invisible(String text) {
    return text.chars().filter(c -> INVISIBLE.indexOf(c) >= 0).findFirst();
  }

  private static String code(int character) {
    return String.format(Locale.ROOT, "U+%04X", character);
  }
}
