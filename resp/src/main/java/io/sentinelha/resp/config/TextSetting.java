package io.sentinelha.resp.config;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Any text, one of some words, or several words; perhaps checked and brought into a normal form.
 *
 * <p>A line of the file must be one that redis-server reads too: where it wants one word, a value
 * with blanks is written between quotes.
 */
public final class TextSetting extends Setting {

  /** Words that are read again as they are; anything else is one word between quotes. */
  private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"'\\\\]]+( [!-~&&[^\"'\\\\]]+)*");

  private final UnaryOperator<String> normal;
  private final Form form;
  private String value;

  /** How a value with blanks may be read, and how it is written. */
  private enum Form {
    /** Read and written as one word. */
    WORD,
    /** Read as one word or several, written as one. */
    PHRASE,
    /** Read as one word or several, written as several. */
    WORDS
  }

  private TextSetting(String name, String value, UnaryOperator<String> normal, Form form) {
    super(name);
    this.value = value;
    this.normal = normal;
    this.form = form;
  }

  public static TextSetting of(String name, String value) {
    return new TextSetting(name, value, text -> text, Form.WORD);
  }

  /** One of some words, in any case. */
  public static TextSetting oneOf(String name, String value, String... words) {
    return oneOf(name, value, List.of(words), List.of());
  }

  /** The same, with words of newer servers, which a refusal does not list: it is Redis 7.0's. */
  public static TextSetting oneOf(String name, String value, List<String> all, List<String> newer) {
    return new TextSetting(
        name,
        value,
        text ->
            Stream.concat(all.stream(), newer.stream())
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(
                    () ->
                        new IllegalArgumentException(
                            "argument(s) must be one of the following: " + String.join(", ", all))),
        Form.WORD);
  }

  /**
   * One value that may have blanks. A line without quotes is understood as well.
   *
   * @param normal gives the normal form, or throws {@link IllegalArgumentException}
   */
  public static TextSetting phrase(String name, String value, UnaryOperator<String> normal) {
    return new TextSetting(name, value, normal, Form.PHRASE);
  }

  /**
   * Several values, parted by blanks, of a directive that takes them as words of their own.
   *
   * @param normal gives the normal form, or throws {@link IllegalArgumentException}
   */
  public static TextSetting words(String name, String value, UnaryOperator<String> normal) {
    return new TextSetting(name, value, normal, Form.WORDS);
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
    value = normal.apply(text);
  }
}
