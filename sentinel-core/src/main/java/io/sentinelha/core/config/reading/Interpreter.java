package io.sentinelha.core.config.reading;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.Origin;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.directives.Arguments;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.config.directives.Expansion;
import io.sentinelha.core.config.directives.IneffectiveDirectives;
import io.sentinelha.core.config.directives.Interpretation;
import io.sentinelha.core.config.directives.PrimaryDirectives;
import io.sentinelha.core.config.directives.PrimaryDraft;
import io.sentinelha.core.config.directives.ServerDirective;
import io.sentinelha.core.config.directives.StateDirective;
import io.sentinelha.core.config.directives.StateDirective.Shape;
import io.sentinelha.core.config.directives.StateDraft;
import io.sentinelha.core.config.directives.Statement;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.resp.lines.Slips;
import io.sentinelha.resp.lines.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies statements to the drafts of a configuration. Server directives apply in order, and the
 * last one wins. {@code sentinel} directives apply in three passes (global, {@code monitor}, per
 * master), so a master's settings may precede its {@code monitor} line.
 *
 * @see "redis: src/sentinel.c, loadSentinelConfigFromQueue"
 */
public final class Interpreter {

  private final Interpretation result;
  private final Set<String> removed;
  private int unknown;

  private Interpreter(Interpretation result, Set<String> removed) {
    this.result = result;
    this.removed = removed;
  }

  /**
   * Applies all statements. Errors are collected in the result, not thrown.
   *
   * @param removed masters that were removed at run time; their lines outside the main file could
   *     not be deleted and are skipped
   */
  public static Interpretation interpret(Expansion expansion, Set<String> removed) {
    Interpreter interpreter = new Interpreter(new Interpretation(expansion), removed);
    interpreter.run(expansion.statements());
    return interpreter.result;
  }

  private void run(List<Statement> statements) {
    List<Statement> defining = new ArrayList<>();
    List<Statement> refining = new ArrayList<>();
    for (Statement statement : statements) {
      if (!statement.name().equals("sentinel")) {
        server(statement);
      } else if (!statement.arguments().isEmpty()) { // A bare "sentinel" only selects the mode.
        String word = word(statement);
        if (word.equals(PrimaryDirectives.MONITOR)) {
          defining.add(statement);
        } else if (Directives.primary(word).isPresent()) {
          refining.add(statement);
        } else {
          sentinel(statement, word);
        }
      }
    }
    defining.forEach(this::define);
    refining.forEach(this::refine);
  }

  public static String word(Statement statement) {
    return statement.arguments().get(0).toLowerCase(Locale.ROOT);
  }

  private void server(Statement statement) {
    Optional<ServerDirective> directive = Directives.server(statement.name());
    String name = directive.map(d -> d.info().name()).orElse(statement.name());
    Arguments said = new Arguments(statement.arguments());
    Arguments arguments = directive.filter(d -> d.isList()).isPresent() ? said.unquoted() : said;
    try {
      if (directive.isPresent()) {
        directive.get().apply(result.server, arguments);
        said(statement, directive.get().info(), name, directive.get().saysOneThing());
        List<List<String>> lines = result.serverArguments.get(name);
        lines = lines == null || !directive.get().isRepeated() ? new ArrayList<>() : lines;
        lines.add(arguments.values());
        result.serverArguments.put(name, lines);
      } else if (Directives.isIneffective(name)) {
        IneffectiveDirectives.check(name, arguments);
        result.withoutEffect.add(new SentinelConfig.Mention(statement.origin(), name));
      } else {
        throw unknown(name, false);
      }
    } catch (BadValue e) {
      boolean secret = directive.map(d -> d.info().secret()).orElse(false);
      String shown = directive.isPresent() ? name : Slips.visiblePart(Words.toAnyText(name));
      result.report(statement, shown, Optional.empty(), secret ? e.hidden() : e);
    }
  }

  private void sentinel(Statement statement, String word) {
    Optional<StateDirective<StateDraft, ?>> directive = Directives.sentinel(word);
    try {
      if (directive.isEmpty()) {
        throw unknown(word, true);
      }
      directive.get().apply(result.state, values(statement, Optional.empty()));
      boolean once = !word.endsWith("epoch");
      said(statement, directive.get().info(), "sentinel " + directive.get().name(), once);
    } catch (BadValue e) {
      boolean secret = directive.map(d -> d.info().secret()).orElse(false);
      result.report(statement, word, Optional.empty(), secret ? e.hidden() : e);
    }
  }

  /** Suggestions are expensive, so they are computed only for the errors that will be shown. */
  private BadValue unknown(String name, boolean isSentinel) {
    Optional<BadValue> slip = Slips.inName(Words.toAnyText(name)).map(BadValue::new);
    if (slip.isPresent()) {
      return slip.get();
    }
    String hint =
        unknown++ < ConfigException.MOST_SHOWN
            ? Directives.nearest(name, isSentinel)
                .map(nearest -> ": did you mean '" + nearest + "'?")
                .orElse("")
            : "";
    return new BadValue("is no directive" + hint);
  }

  private static Arguments arguments(Statement statement, int from) {
    return new Arguments(statement.arguments()).from(from);
  }

  /** The arguments of a {@code sentinel} line after the directive and the master's name. */
  private Arguments values(Statement statement, Optional<String> primary) {
    return arguments(statement, primary.isPresent() ? 2 : 1)
        .forgiving(slip -> result.report(statement, word(statement), primary, slip));
  }

  private void define(Statement statement) {
    String name = "";
    try {
      StateDirective<PrimaryDraft, ?> monitor =
          Directives.primary(PrimaryDirectives.MONITOR).orElseThrow();
      Arguments arguments = arguments(statement, 1);
      name = arguments.count() == 0 ? "" : arguments.text(0);
      arguments.requireCount(4, 4, monitor.info().argumentForm());
      if (statement.isExternal() && removed.contains(name)) {
        passOver(statement, name);
        return;
      }
      checkName(name);
      PrimaryDraft draft =
          PrimaryDirectives.define(
              name, values(statement, Optional.of(name)), result.server.directory);
      String key = key(monitor.info(), name);
      PrimaryDraft before = result.state.primaries.putIfAbsent(name, draft);
      if (before != null) {
        throw again(draft, before, result.origins.get(key));
      }
      said(statement, monitor.info(), key, false);
      warnOfBlanks(statement, name);
    } catch (BadValue e) {
      result.state.unusable.put(
          name, new PrimaryDraft(name, new Endpoint("", 0), 1, result.server.directory));
      Optional<String> primary = name.isEmpty() ? Optional.empty() : Optional.of(name);
      result.report(statement, PrimaryDirectives.MONITOR, primary, e);
    }
  }

  private static BadValue again(PrimaryDraft draft, PrimaryDraft before, @Nullable Origin place) {
    boolean same = draft.address.equals(before.address) && draft.settings.equals(before.settings);
    return same
        ? BadValue.harmless("has no effect: " + place + " says the same", draft.address.toString())
        : new BadValue("must stand once, and stands at " + place);
  }

  private void passOver(Statement statement, String name) {
    result.warn(
        statement.origin(),
        PrimaryDirectives.MONITOR,
        Optional.of(name),
        "is passed over: the master was removed at run time; delete this line, or delete the name"
            + " under \"removed\" in the state file to watch it again");
  }

  /**
   * Redis 7.0 accepts more names, but a comma would break the hello message, and control characters
   * could inject lines.
   */
  private static void checkName(String name) throws BadValue {
    if (TextRule.isLonger(name, TextRule.LONGEST_NAME)) {
      throw new BadValue("must have a name of at most " + TextRule.LONGEST_NAME + " bytes", name);
    }
    if (TextRule.objectionToPrimary(name).isPresent()) {
      throw new BadValue("must have a name without commas and control characters", name);
    }
  }

  private void warnOfBlanks(Statement statement, String name) {
    if (name.codePoints().anyMatch(Character::isWhitespace)) {
      result.warn(
          statement.origin(),
          PrimaryDirectives.MONITOR,
          Optional.of(name),
          "should have a name without blanks: Redis before 8.6 writes it unquoted and then"
              + " cannot start, and events with it are ambiguous");
    }
  }

  private void refine(Statement statement) {
    StateDirective<PrimaryDraft, ?> directive = Directives.primary(word(statement)).orElseThrow();
    Optional<String> primary = Optional.empty();
    try {
      int count = statement.arguments().size() - 2;
      if (count < directive.least() || count > directive.most()) {
        arguments(statement, 1)
            .requireCount(
                directive.least() + 1, directive.most() + 1, directive.info().argumentForm());
      }
      if (directive.name().equals("known-sentinel") && count == 2) {
        return; // Redis ignores this form before it looks at the name.
      }
      primary = Optional.of(arguments(statement, 1).text(0));
      apply(statement, directive, primary.get());
    } catch (BadValue e) {
      result.report(
          statement, directive.name(), primary, directive.info().secret() ? e.hidden() : e);
    }
  }

  private void apply(Statement statement, StateDirective<PrimaryDraft, ?> directive, String name)
      throws BadValue {
    PrimaryDraft draft = result.state.primaries.get(name);
    if (draft != null) {
      directive.apply(draft, values(statement, Optional.of(name)));
      boolean once = directive.shape() == Shape.UNLESS_STANDARD;
      said(statement, directive.info(), key(directive.info(), name), once);
    } else if (statement.isExternal() && removed.contains(name)) {
      return;
    } else if (result.state.unusable.containsKey(name)) {
      directive.apply(result.state.unusable.get(name), values(statement, Optional.of(name)));
    } else {
      if (statement.isExternal()) {
        result.undefined.add(name);
      }
      throw new BadValue("is about a master that no 'sentinel monitor' line names");
    }
  }

  static String key(Directive directive, String primary) {
    return "sentinel " + directive.name() + " " + primary;
  }

  /** Records the origin of a setting, and warns if one file sets it twice. */
  private void said(Statement statement, Directive directive, String key, boolean once) {
    Origin before = result.origins.put(key, statement.origin());
    if (once && before != null && before.file().equals(statement.origin().file())) {
      result.warn(
          before,
          directive.name(),
          Optional.empty(),
          "has no effect: " + statement.origin() + " says it again");
    }
  }
}
