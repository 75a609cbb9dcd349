package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.resp.lines.BadValue;
import io.sentinelha.resp.lines.DataDirectives;
import io.sentinelha.resp.lines.Slips;
import io.sentinelha.resp.lines.Words;
import java.util.ArrayList;
import java.util.List;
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
final class Interpreter {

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
  static Interpretation interpret(Expansion expansion, Set<String> removed) {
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
        String word = statement.subcommand();
        if (word.equals(Directive.MONITOR)) {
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

  private void server(Statement statement) {
    Optional<Directive> known = Directives.server(statement.name());
    String name = known.map(Directive::name).orElse(statement.name());
    Arguments arguments = new Arguments(statement.arguments());
    try {
      if (known.isPresent()) {
        Directive directive = known.get();
        arguments = directive.list() ? arguments.unquoted() : arguments;
        result.server.apply(directive, arguments);
        said(statement, directive, name, directive.isSingleValued());
        List<List<String>> lines = result.serverArguments.get(name);
        lines = lines == null || !name.equals(Directive.USER) ? new ArrayList<>() : lines;
        lines.add(arguments.values());
        result.serverArguments.put(name, lines);
      } else if (Directives.isIneffective(name)) {
        checkIgnored(name, arguments);
        result.withoutEffect.add(statement);
      } else {
        throw unknown(name, false);
      }
    } catch (BadValue e) {
      String shown = known.isPresent() ? name : Slips.visiblePart(Words.toAnyText(name));
      result.report(statement, shown, Optional.empty(), mask(known, e));
    }
  }

  /** Checks only the number of arguments, because the values are never used. */
  private static void checkIgnored(String name, Arguments arguments) throws BadValue {
    int most = DataDirectives.mostArguments(name);
    String form = most == 1 ? "<value>" : "a different number of values";
    Arguments all = most == 1 ? arguments : arguments.unquoted();
    all.requireCount(DataDirectives.fewestArguments(name), most, form);
  }

  private void sentinel(Statement statement, String word) {
    Optional<Directive> known = Directives.sentinel(word);
    try {
      Directive directive = known.orElseThrow(() -> unknown(word, true));
      result.state.apply(directive, values(statement, Optional.empty()));
      said(statement, directive, "sentinel " + directive.name(), !word.endsWith("epoch"));
    } catch (BadValue e) {
      result.report(statement, word, Optional.empty(), mask(known, e));
    }
  }

  private static BadValue mask(Optional<Directive> directive, BadValue error) {
    return directive.filter(Directive::secret).isPresent() ? error.hidden() : error;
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
    return new BadValue("is not a known directive" + hint);
  }

  private static Arguments arguments(Statement statement, int from) {
    return new Arguments(statement.arguments()).from(from);
  }

  /** The arguments of a {@code sentinel} line after the directive and the master's name. */
  private Arguments values(Statement statement, Optional<String> primary) {
    return arguments(statement, primary.isPresent() ? 2 : 1)
        .forgiving(slip -> result.report(statement, statement.subcommand(), primary, slip));
  }

  private void define(Statement statement) {
    String name = "";
    try {
      Directive monitor = Directives.primary(Directive.MONITOR).orElseThrow();
      Arguments arguments = arguments(statement, 1);
      name = arguments.count() == 0 ? "" : arguments.text(0);
      arguments.requireCount(4, 4, monitor.argumentForm());
      if (statement.isExternal() && removed.contains(name)) {
        passOver(statement, name);
        return;
      }
      checkName(name);
      PrimaryDraft draft =
          PrimaryDraft.define(name, values(statement, Optional.of(name)), result.server.directory);
      String key = key(monitor, name);
      PrimaryDraft before = result.state.primaries.putIfAbsent(name, draft);
      if (before != null) {
        throw again(draft, before, result.origins.get(key));
      }
      said(statement, monitor, key, false);
      warnOfBlanks(statement, name);
    } catch (BadValue e) {
      result.state.unusable.put(
          name, new PrimaryDraft(name, new Endpoint("", 0), 1, result.server.directory));
      Optional<String> primary = name.isEmpty() ? Optional.empty() : Optional.of(name);
      result.report(statement, Directive.MONITOR, primary, e);
    }
  }

  private static BadValue again(PrimaryDraft draft, PrimaryDraft before, @Nullable Origin place) {
    boolean same = draft.address.equals(before.address) && draft.settings.equals(before.settings);
    return same
        ? BadValue.harmless(
            "has no effect: " + place + " already sets the same value", draft.address.toString())
        : new BadValue("is a duplicate, first defined at " + place);
  }

  private void passOver(Statement statement, String name) {
    result.warn(
        statement.origin(),
        Directive.MONITOR,
        Optional.of(name),
        "is ignored: the master was removed at run time; delete this line, or delete the name"
            + " under \"removed\" in the state file to monitor it again");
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
          Directive.MONITOR,
          Optional.of(name),
          "should have a name without spaces: Redis before 8.6 writes it unquoted and"
              + " then cannot start, and its events are ambiguous");
    }
  }

  private void refine(Statement statement) {
    Directive directive = Directives.primary(statement.subcommand()).orElseThrow();
    Optional<String> primary = Optional.empty();
    try {
      int count = statement.arguments().size() - 2;
      if (count < directive.minArguments() || count > directive.maxArguments()) {
        arguments(statement, 1)
            .requireCount(
                directive.minArguments() + 1,
                directive.maxArguments() + 1,
                directive.argumentForm());
      }
      if (directive.name().equals("known-sentinel") && count == 2) {
        return; // Redis ignores this form before it looks at the name.
      }
      primary = Optional.of(arguments(statement, 1).text(0));
      apply(statement, directive, primary.get());
    } catch (BadValue e) {
      result.report(statement, directive.name(), primary, directive.secret() ? e.hidden() : e);
    }
  }

  private void apply(Statement statement, Directive directive, String name) throws BadValue {
    PrimaryDraft draft = result.state.primaries.get(name);
    if (draft != null) {
      draft.apply(directive, values(statement, Optional.of(name)));
      boolean once = directive.shape() == Shape.UNLESS_STANDARD;
      said(statement, directive, key(directive, name), once);
    } else if (statement.isExternal() && removed.contains(name)) {
      return;
    } else if (result.state.unusable.containsKey(name)) {
      result.state.unusable.get(name).apply(directive, values(statement, Optional.of(name)));
    } else {
      if (statement.isExternal()) {
        result.undefined.add(name);
      }
      throw new BadValue("refers to a master that has no 'sentinel monitor' line");
    }
  }

  private static String key(Directive directive, String primary) {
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
          "has no effect: " + statement.origin() + " overrides it");
    }
  }
}
