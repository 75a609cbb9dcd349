package io.sentinelha.core.config.saving;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.config.directives.PrimaryDirectives;
import io.sentinelha.core.config.directives.PrimaryDraft;
import io.sentinelha.core.config.directives.SentinelDirectives;
import io.sentinelha.core.config.directives.StateDirective;
import io.sentinelha.core.config.directives.StateDirective.Shape;
import io.sentinelha.core.config.directives.Statement;
import io.sentinelha.core.config.reading.Interpreter;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.resp.lines.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders a supervisor's durable state as {@code sentinel ...} configuration lines. */
public final class StateLines {

  private StateLines() {}

  /**
   * The setting that a line holds.
   *
   * @param directive the canonical name, never an alias
   * @param primary the master's name; empty for a global setting
   */
  record Slot(String directive, String primary) {}

  /**
   * Identifies a line across rewrites.
   *
   * @param identity distinguishes the lines of a multi-line slot; otherwise empty
   */
  record Place(Slot slot, String identity) {}

  /**
   * A rendered line.
   *
   * @param isStandard whether it only states the default
   * @param isOwn whether Redis would reject it
   * @param isOneOfMany whether its slot may have several lines
   */
  public record StateLine(
      Slot slot,
      String identity,
      String text,
      boolean isStandard,
      boolean isOwn,
      boolean isOneOfMany) {}

  /** All lines of a state, in the order in which Redis writes them. */
  public static List<StateLine> of(DurableState state) {
    List<StateLine> lines = new ArrayList<>();
    addAll(lines, SentinelDirectives.ALL.get(0), state, "");
    for (DurableState.Primary primary : state.primaries()) {
      PrimaryDirectives.ALL.forEach(d -> addAll(lines, d, primary, primary.name()));
    }
    SentinelDirectives.ALL.stream().skip(1).forEach(d -> addAll(lines, d, state, ""));
    return lines;
  }

  private static <D, V> void addAll(
      List<StateLine> lines, StateDirective<D, V> directive, V value, String primary) {
    if (directive.shape() == Shape.NEVER) {
      return;
    }
    List<List<String>> all = directive.show().apply(value);
    for (List<String> arguments : all) {
      List<String> words = new ArrayList<>(List.of(directive.name()));
      if (directive.info().scope() == Directive.Scope.PRIMARY) {
        words.add(primary);
      }
      words.addAll(arguments);
      lines.add(
          new StateLine(
              new Slot(directive.name(), primary),
              directive.identity(arguments),
              text("sentinel", words),
              directive.isStandard(all),
              directive.isOwn(),
              directive.shape() == Shape.MANY));
    }
  }

  /** Encodes and quotes the arguments as one line, as a byte string. */
  static String text(String first, List<String> words) {
    List<String> all = new ArrayList<>(List.of(first));
    words.forEach(word -> all.add(Words.toBytes(word)));
    return Words.join(all);
  }

  /** The place of a statement; empty unless it is a state line that a save rewrites. */
  static Optional<Place> place(Statement statement) {
    if (!statement.name().equals("sentinel") || statement.arguments().isEmpty()) {
      return Optional.empty();
    }
    String word = Interpreter.word(statement);
    Optional<Place> global =
        Directives.sentinel(word)
            .filter(directive -> directive.shape() != Shape.NEVER)
            .map(directive -> new Place(new Slot(directive.name(), ""), ""));
    return global.or(() -> primaryPlace(statement, word));
  }

  private static Optional<Place> primaryPlace(Statement statement, String word) {
    return Directives.primary(word)
        .filter(directive -> directive.shape() != Shape.NEVER)
        .map(directive -> primaryPlace(statement, directive));
  }

  /** A line with a missing or undecodable master name gets a place that no new line matches. */
  private static Place primaryPlace(
      Statement statement, StateDirective<PrimaryDraft, ?> directive) {
    List<String> words = statement.arguments();
    String primary = words.size() < 2 ? "" : Words.toText(words.get(1)).orElse("");
    List<String> arguments =
        words.size() < 2
            ? List.of()
            : words.subList(2, words.size()).stream()
                .map(argument -> Words.toText(argument).orElse(argument))
                .toList();
    return new Place(new Slot(directive.name(), primary), directive.identity(arguments));
  }
}
