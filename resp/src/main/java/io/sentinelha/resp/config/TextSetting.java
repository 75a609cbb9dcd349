package io.sentinelha.resp.config;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A string setting: free text, one of several keywords, or a list, with optional normalization.
 *
 * <p>Its lines must stay readable by redis-server, so a value with spaces is quoted wherever Redis
 * expects one argument.
 */
public final class TextSetting extends Setting {

  /** Values that can be written without quotes. */
  private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"'\\\\]]+( [!-~&&[^\"'\\\\]]+)*");

  private final UnaryOperator<String> normalizer;
  private final Form form;
  private String value;

  /** How a value with spaces is read and written. */
  private enum Form {
    /** Read and written as one argument. */
    WORD,
    /** Read as one or more arguments, written as one. */
    PHRASE,
    /** Read as one or more arguments, written as several. */
    WORDS
  }

  private TextSetting(String name, String value, UnaryOperator<String> normalizer, Form form) {
    super(name);
    this.value = value;
    this.normalizer = normalizer;
    this.form = form;
  }

  public static TextSetting of(String name, String value) {
    return new TextSetting(name, value, text -> text, Form.WORD);
  }

  /** File permissions from 0 to 777 in octal. As in Redis, an empty value is 0. */
  public static TextSetting fileMode(String name) {
    return new TextSetting(name, "0", TextSetting::checkedMode, Form.WORD);
  }

  private static String checkedMode(String text) {
    long mode;
    try {
      mode = text.isEmpty() ? 0 : Long.parseLong(text, 8);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("argument couldn't be parsed as an octal number", e);
    }
    if (mode < 0 || mode > 0777) {
      throw new IllegalArgumentException("argument must be between 0 and 777 inclusive");
    }
    return Long.toOctalString(mode);
  }

  /** One of the given keywords, ignoring case. */
  public static TextSetting oneOf(String name, String value, String... words) {
    return oneOf(name, value, List.of(words), List.of());
  }

  /** Also accepts the keywords of newer servers. The error text is Redis 7.0's and omits them. */
  public static TextSetting oneOf(String name, String value, List<String> all, List<String> newer) {
    return new TextSetting(
        name,
        value,
        text ->
            Stream.concat(all.stream(), newer.stream())
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "argument(s) must be one of the following: " + String.join(", ", all))),
        Form.WORD);
  }

  /**
   * A single value that may contain spaces, with or without quotes.
   *
   * @param normalizer normalizes the value or throws {@link IllegalArgumentException}
   */
  public static TextSetting phrase(String name, String value, UnaryOperator<String> normalizer) {
    return new TextSetting(name, value, normalizer, Form.PHRASE);
  }

  /**
   * A space-separated list that is written as separate arguments.
   *
   * @param normalizer normalizes the value or throws {@link IllegalArgumentException}
   */
  public static TextSetting words(String name, String value, UnaryOperator<String> normalizer) {
    return new TextSetting(name, value, normalizer, Form.WORDS);
  }

  public String value() {
    return value;
  }

  @Override
  public boolean takes(int words) {
    return form != Form.WORD || words == 1;
  }

  @Override
  public String get() {
    return value;
  }

  @Override
  public List<String> lines() {
    return form == Form.WORDS && PLAIN.matcher(value).matches()
        ? List.of(name() + " " + value)
        : super.lines();
  }

  @Override
  protected void parse(String text) {
    value = normalizer.apply(text);
  }
}
