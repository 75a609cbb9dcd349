package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.DataServerDirectives;
import io.sentinelha.resp.lines.InvalidValueException;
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
final class DirectiveInterpreter {

  private final ParsedConfig result;
  private final Set<String> removed;
  private int unknown;

  private DirectiveInterpreter(ParsedConfig result, Set<String> removed) {
    this.result = result;
    this.removed = removed;
  }

  /**
   * Applies all statements. Errors are collected in the result, not thrown.
   *
   * @param removed masters that were removed at run time; their lines outside the main file could
   *     not be deleted and are skipped
   */
  static ParsedConfig interpret(ExpandedConfig expansion, Set<String> removed) {
    DirectiveInterpreter interpreter =
        new DirectiveInterpreter(new ParsedConfig(expansion), removed);
    interpreter.run(expansion.statements());
    return interpreter.result;
  }

  private void run(List<ConfigStatement> statements) {
    List<ConfigStatement> monitorLines = new ArrayList<>();
    List<ConfigStatement> masterSettings = new ArrayList<>();
    for (ConfigStatement statement : statements) {
      if (!statement.name().equals("sentinel")) {
        server(statement);
      } else if (!statement.arguments().isEmpty()) { // A bare "sentinel" only selects the mode.
        String word = statement.subcommand();
        if (word.equals(Directive.MONITOR)) {
          monitorLines.add(statement);
        } else if (Directives.master(word).isPresent()) {
          masterSettings.add(statement);
        } else {
          sentinel(statement, word);
        }
      }
    }
    monitorLines.forEach(this::define);
    masterSettings.forEach(this::applyMasterSetting);
  }

  private void server(ConfigStatement statement) {
    Optional<Directive> known = Directives.server(statement.name());
    String name = known.map(Directive::name).orElse(statement.name());
    DirectiveArguments arguments = new DirectiveArguments(statement.arguments());
    try {
      if (known.isPresent()) {
        Directive directive = known.get();
        arguments = directive.list() ? arguments.unquoted() : arguments;
        result.server.apply(directive, arguments);
        recordOrigin(statement, directive, name, directive.isSingleValued());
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
    } catch (InvalidValueException e) {
      String shown =
          known.isPresent() ? name : ConfigLint.visiblePart(ConfigTokens.toAnyText(name));
      result.report(statement, shown, Optional.empty(), mask(known, e));
    }
  }

  /** Checks only the number of arguments, because the values are never used. */
  private static void checkIgnored(String name, DirectiveArguments arguments)
      throws InvalidValueException {
    int most = DataServerDirectives.maxArguments(name);
    String form = most == 1 ? "<value>" : "a different number of values";
    DirectiveArguments all = most == 1 ? arguments : arguments.unquoted();
    all.requireCount(DataServerDirectives.minArguments(name), most, form);
  }

  private void sentinel(ConfigStatement statement, String word) {
    Optional<Directive> known = Directives.sentinel(word);
    try {
      Directive directive = known.orElseThrow(() -> unknown(word, true));
      result.state.apply(directive, values(statement, Optional.empty()));
      recordOrigin(statement, directive, "sentinel " + directive.name(), !word.endsWith("epoch"));
    } catch (InvalidValueException e) {
      result.report(
          statement,
          ConfigLint.visiblePart(ConfigTokens.toAnyText(word)),
          Optional.empty(),
          mask(known, e));
    }
  }

  private static InvalidValueException mask(
      Optional<Directive> directive, InvalidValueException error) {
    return directive.filter(Directive::secret).isPresent() ? error.hidden() : error;
  }

  /** Suggestions are expensive, so they are computed only for the errors that will be shown. */
  private InvalidValueException unknown(String name, boolean isSentinel) {
    Optional<InvalidValueException> slip =
        ConfigLint.inName(ConfigTokens.toAnyText(name)).map(InvalidValueException::new);
    if (slip.isPresent()) {
      return slip.get();
    }
    String hint =
        unknown++ < ConfigException.MAX_SHOWN
            ? Directives.nearest(name, isSentinel)
                .map(nearest -> ": did you mean '" + nearest + "'?")
                .orElse("")
            : "";
    return new InvalidValueException("is not a known directive" + hint);
  }

  private static DirectiveArguments arguments(ConfigStatement statement, int from) {
    return new DirectiveArguments(statement.arguments()).from(from);
  }

  /** The arguments of a {@code sentinel} line after the directive and the master's name. */
  private DirectiveArguments values(ConfigStatement statement, Optional<String> master) {
    return arguments(statement, master.isPresent() ? 2 : 1)
        .lenient(slip -> result.report(statement, statement.subcommand(), master, slip));
  }

  private void define(ConfigStatement statement) {
    String name = "";
    try {
      Directive monitor = Directives.master(Directive.MONITOR).orElseThrow();
      DirectiveArguments arguments = arguments(statement, 1);
      name = arguments.count() == 0 ? "" : arguments.text(0);
      arguments.requireCount(4, 4, monitor.argumentForm());
      if (statement.isExternal() && removed.contains(name)) {
        warnOfRemovedMaster(statement, name);
        return;
      }
      checkName(name);
      MasterDraft draft =
          MasterDraft.define(name, values(statement, Optional.of(name)), result.server.directory);
      String key = key(monitor, name);
      MasterDraft before = result.state.masters.putIfAbsent(name, draft);
      if (before != null) {
        throw duplicate(draft, before, result.origins.get(key));
      }
      recordOrigin(statement, monitor, key, false);
      warnOfSpaces(statement, name);
    } catch (InvalidValueException e) {
      result.state.unusable.put(
          name, new MasterDraft(name, new Endpoint("", 0), 1, result.server.directory));
      Optional<String> master = name.isEmpty() ? Optional.empty() : Optional.of(name);
      result.report(statement, Directive.MONITOR, master, e);
    }
  }

  private static InvalidValueException duplicate(
      MasterDraft draft, MasterDraft before, @Nullable Origin place) {
    boolean same = draft.address.equals(before.address) && draft.settings.equals(before.settings);
    return same
        ? InvalidValueException.warning(
            "has no effect: " + place + " already sets the same value", draft.address.toString())
        : new InvalidValueException("is a duplicate, first defined at " + place);
  }

  private void warnOfRemovedMaster(ConfigStatement statement, String name) {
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
  private static void checkName(String name) throws InvalidValueException {
    if (TextValidator.isLonger(name, TextValidator.MAX_NAME_BYTES)) {
      throw new InvalidValueException(
          "must have a name of at most " + TextValidator.MAX_NAME_BYTES + " bytes", name);
    }
    if (TextValidator.masterNameError(name).isPresent()) {
      throw new InvalidValueException(
          "must have a name without commas and control characters", name);
    }
  }

  private void warnOfSpaces(ConfigStatement statement, String name) {
    if (name.codePoints().anyMatch(Character::isWhitespace)) {
      result.warn(
          statement.origin(),
          Directive.MONITOR,
          Optional.of(name),
          "should have a name without spaces: Redis before 8.6 writes it unquoted and"
              + " then cannot start, and its events are ambiguous");
    }
  }

  private void applyMasterSetting(ConfigStatement statement) {
    Directive directive = Directives.master(statement.subcommand()).orElseThrow();
    Optional<String> master = Optional.empty();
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
      master = Optional.of(arguments(statement, 1).text(0));
      apply(statement, directive, master.get());
    } catch (InvalidValueException e) {
      result.report(statement, directive.name(), master, directive.secret() ? e.hidden() : e);
    }
  }

  private void apply(ConfigStatement statement, Directive directive, String name)
      throws InvalidValueException {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.apply(directive, values(statement, Optional.of(name)));
      boolean once = directive.shape() == Shape.UNLESS_DEFAULT;
      recordOrigin(statement, directive, key(directive, name), once);
    } else if (statement.isExternal() && removed.contains(name)) {
      return;
    } else if (result.state.unusable.containsKey(name)) {
      result.state.unusable.get(name).apply(directive, values(statement, Optional.of(name)));
    } else {
      if (statement.isExternal()) {
        result.undefined.add(name);
      }
      throw new InvalidValueException("refers to a master that has no 'sentinel monitor' line");
    }
  }

  private static String key(Directive directive, String master) {
    return "sentinel " + directive.name() + " " + master;
  }

  /** Records the origin of a setting, and warns if one file sets it twice. */
  private void recordOrigin(
      ConfigStatement statement, Directive directive, String key, boolean once) {
    Origin before = result.origins.put(key, statement.origin());
    if (once && before != null && before.file().equals(statement.origin().file())) {
      result.warn(
          before,
          directive.name(),
          Optional.empty(),
          ConfigLint.overriddenAt(statement.origin().toString()));
    }
  }
}
