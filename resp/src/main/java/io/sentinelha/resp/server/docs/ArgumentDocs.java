package io.sentinelha.resp.server.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The documentation of one command argument, as in COMMAND DOCS.
 *
 * @param name the placeholder shown for it
 * @param type {@code string}, {@code integer}, {@code pattern}, {@code pure-token}; {@code oneof}
 *     and {@code block} have parts
 * @param token the keyword that precedes it or that it consists of; empty if there is none
 * @param since the version that added it, if later than the command; otherwise empty
 * @param flags {@code optional}, {@code multiple} if it may be repeated, and {@code multiple_token}
 *     if its token is repeated with it
 */
public record ArgumentDocs(
    String name,
    String type,
    String token,
    String since,
    List<String> flags,
    List<ArgumentDocs> parts) {

  private static final String NONE = "-";
  private static final Map<String, String> FLAG_BY_MARK =
      Map.of("?", "optional", "*", "multiple", "+", "multiple_token");

  public ArgumentDocs {
    flags = List.copyOf(flags);
    parts = List.copyOf(parts);
  }

  /**
   * Parses the table format {@code (name type token since marks parts...)}. A minus is an empty
   * field, and trailing fields may be omitted. The marks are {@code ?} for optional, {@code *} for
   * multiple, and {@code +} for a repeated token.
   */
  static List<ArgumentDocs> parse(String text) {
    Reader reader = new Reader(text);
    List<ArgumentDocs> all = new ArrayList<>();
    while (reader.hasArgument()) {
      all.add(reader.argument());
    }
    return all;
  }

  private static final class Reader {
    private final String text;
    private int at;

    Reader(String text) {
      this.text = text;
    }

    boolean hasArgument() {
      while (at < text.length() && text.charAt(at) == ' ') {
        at++;
      }
      return at < text.length() && text.charAt(at) == '(';
    }

    ArgumentDocs argument() {
      at++;
      List<String> words = new ArrayList<>();
      List<ArgumentDocs> parts = new ArrayList<>();
      while (at < text.length() && text.charAt(at) != ')') {
        if (hasArgument()) {
          parts.add(argument());
        } else {
          words.add(word());
        }
      }
      at++;
      List<String> flags =
          Stream.of("?", "*", "+").filter(word(words, 4)::contains).map(FLAG_BY_MARK::get).toList();
      return new ArgumentDocs(
          word(words, 0), word(words, 1), word(words, 2), word(words, 3), flags, parts);
    }

    private String word() {
      int from = at;
      while (at < text.length() && " ()".indexOf(text.charAt(at)) < 0) {
        at++;
      }
      if (from == at) {
        throw new IllegalArgumentException("malformed argument list: " + text);
      }
      return text.substring(from, at);
    }

    private static String word(List<String> words, int index) {
      return index >= words.size() || words.get(index).equals(NONE) ? "" : words.get(index);
    }
  }

  /** The syntax for HELP, such as {@code [COUNT <n>]}. */
  public String syntax() {
    boolean isOptional = flags.contains("optional");
    String text = mandatory(!isOptional || !token.isEmpty());
    return isOptional ? "[" + text + "]" : text;
  }

  public static String syntax(List<ArgumentDocs> arguments) {
    return String.join(" ", arguments.stream().map(ArgumentDocs::syntax).toList());
  }

  /**
   * The syntax without the brackets that mark an optional argument.
   *
   * @param bracketed whether a choice needs brackets of its own
   */
  private String mandatory(boolean bracketed) {
    String value =
        switch (type) {
          case "pure-token" -> "";
          case "oneof" -> oneOf(bracketed);
          case "block" -> syntax(parts);
          default -> "<" + name + ">";
        };
    String once = token.isEmpty() ? value : (token + " " + value).stripTrailing();
    return flags.contains("multiple") ? once + " [...]" : once;
  }

  private String oneOf(boolean bracketed) {
    String choices = String.join("|", parts.stream().map(part -> part.mandatory(true)).toList());
    return bracketed ? "(" + choices + ")" : choices;
  }
}
