package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders a supervisor's durable state as {@code sentinel ...} configuration lines. */
final class StateLines {

  private StateLines() {}

  /**
   * The setting that a line holds.
   *
   * @param directive the canonical name, never an alias
   * @param master the master's name; empty for a global setting
   */
  record Slot(String directive, String master) {}

  /**
   * Identifies a line across rewrites.
   *
   * @param identity distinguishes the lines of a multi-line slot; otherwise empty
   */
  record Place(Slot slot, String identity) {}

  /**
   * A line of the state.
   *
   * @param isDefault whether it only states the default
   */
  record StateLine(Slot slot, Directive directive, List<String> arguments, boolean isDefault) {

    String identity() {
      return StateLines.identity(directive, arguments);
    }

    /** Whether Redis would reject it. */
    boolean isExtension() {
      return directive.effect() == Directive.Effect.OWN;
    }

    /** Whether its slot may have several lines. */
    boolean isOneOfMany() {
      return directive.shape() == Shape.MANY;
    }

    String text() {
      List<String> words = new ArrayList<>(List.of(directive.name()));
      if (directive.scope() == Scope.PRIMARY) {
        words.add(slot.master());
      }
      words.addAll(arguments);
      return StateLines.text("sentinel", words);
    }
  }

  /** All lines of a state, in the order in which Redis writes them. */
  static List<StateLine> of(DurableState state) {
    List<StateLine> lines = new ArrayList<>();
    List<Directive> global = Directives.of(Scope.SENTINEL);
    addAll(lines, global.get(0), StateDraft.render(global.get(0), state), "");
    for (DurableState.Primary master : state.primaries()) {
      for (Directive directive : Directives.of(Scope.PRIMARY)) {
        addAll(lines, directive, MasterDraft.render(directive, master), master.name());
      }
    }
    global.stream().skip(1).forEach(d -> addAll(lines, d, StateDraft.render(d, state), ""));
    return lines;
  }

  private static void addAll(
      List<StateLine> lines, Directive directive, List<List<String>> all, String master) {
    for (List<String> arguments : all) {
      lines.add(
          new StateLine(
              new Slot(directive.name(), master), directive, arguments, directive.isDefault(all)));
    }
  }

  /** Encodes and quotes the arguments as one line, as a byte string. */
  static String text(String first, List<String> words) {
    List<String> all = new ArrayList<>(List.of(first));
    words.forEach(word -> all.add(ConfigTokens.toBytes(word)));
    return ConfigTokens.join(all);
  }

  /** The place of a statement; empty unless it is a state line that a save rewrites. */
  static Optional<Place> place(ConfigStatement statement) {
    if (!statement.name().equals("sentinel") || statement.arguments().isEmpty()) {
      return Optional.empty();
    }
    String word = statement.subcommand();
    Optional<Place> global =
        Directives.sentinel(word)
            .filter(directive -> directive.shape() != Shape.NEVER)
            .map(directive -> new Place(new Slot(directive.name(), ""), ""));
    return global.or(() -> Directives.master(word).map(d -> masterPlace(statement, d)));
  }

  /** What distinguishes the lines of a multi-line directive; empty for other directives. */
  private static String identity(Directive directive, List<String> arguments) {
    if (directive.shape() != Shape.MANY || arguments.isEmpty()) {
      return "";
    }
    return switch (directive.name()) {
      case "known-sentinel" -> arguments.getLast();
      case "known-address" -> arguments.get(0);
      case "rename-command" -> arguments.get(0).toUpperCase(Locale.ROOT);
      default ->
          arguments.stream()
              .map(word -> IpLiteral.canonical(word).orElse(word))
              .collect(Collectors.joining(" "));
    };
  }

  /** A line with a missing or undecodable master name gets a place that no new line matches. */
  private static Place masterPlace(ConfigStatement statement, Directive directive) {
    List<String> words = statement.arguments();
    String master = words.size() < 2 ? "" : ConfigTokens.toText(words.get(1)).orElse("");
    List<String> arguments =
        words.size() < 2 || directive.shape() != Shape.MANY
            ? List.of()
            : words.subList(2, words.size()).stream()
                .map(argument -> ConfigTokens.toText(argument).orElse(argument))
                .toList();
    return new Place(new Slot(directive.name(), master), identity(directive, arguments));
  }
}
