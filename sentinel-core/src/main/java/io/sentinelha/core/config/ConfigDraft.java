package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.resp.lines.InvalidValueException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A part of the configuration in mutable form, to which directives are applied while loading. */
abstract class ConfigDraft {

  /** The warning for a line that repeats an earlier one. */
  static final String REPEATED = "has no effect: it repeats an earlier line";

  /** Applies one line. The arguments exclude the master's name. */
  final void apply(Directive directive, DirectiveArguments args) throws InvalidValueException {
    args.requireCount(directive.minArguments(), directive.maxArguments(), directive.argumentForm());
    set(directive, args);
  }

  /** Applies a line whose number of arguments has been checked. */
  abstract void set(Directive directive, DirectiveArguments args) throws InvalidValueException;

  /** Forgets the line of a directive that has at most one. */
  void reset(Directive directive) throws InvalidValueException {
    apply(directive, DirectiveArguments.ofText(List.of(directive.defaultValue())));
  }

  /** Forgets all lines of a directive that may have several. */
  abstract void clear(Directive directive);

  static void requireNotRenamed(Map<String, String> renamed, String old, String name)
      throws InvalidValueException {
    if (name.equals(renamed.get(old))) {
      throw InvalidValueException.warning(REPEATED, old);
    }
    if (renamed.containsKey(old)) {
      throw new InvalidValueException("must not rename a command twice", old);
    }
  }

  /** Applies a parser that rejects a value with an {@link IllegalArgumentException}. */
  static <T> T parse(String value, Function<String, T> parser) throws InvalidValueException {
    try {
      return parser.apply(value);
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException(String.valueOf(e.getMessage()), value);
    }
  }

  /** One line per entry, with key and value as its arguments. */
  static List<List<String>> lines(Map<String, String> entries) {
    return entries.entrySet().stream().map(e -> List.of(e.getKey(), e.getValue())).toList();
  }

  static IllegalArgumentException unhandled(Directive directive) {
    return new IllegalArgumentException("unhandled directive: " + directive.name());
  }

  /** The line of a single value; none if the value is empty. */
  static List<List<String>> line(Object value) {
    String text = value.toString();
    return text.isEmpty() ? List.of() : List.of(List.of(text));
  }
}
