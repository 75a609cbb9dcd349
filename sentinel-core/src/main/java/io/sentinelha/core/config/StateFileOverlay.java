package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.view.View;
import io.sentinelha.resp.lines.InvalidValueException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the values of the state file on top of the configuration lines. */
final class StateFileOverlay {

  private final Origin origin;
  private final ParsedConfig result;
  private final List<Problem> problems = new ArrayList<>();

  private StateFileOverlay(String name, ParsedConfig result) {
    this.origin = Origin.file(name);
    this.result = result;
  }

  /**
   * Applies a state file to {@code result}.
   *
   * @param name the state file's path, for messages
   * @return errors for invalid values; all other values have been applied
   */
  static List<Problem> apply(StateFileContent stateFile, String name, ParsedConfig result) {
    StateFileOverlay overlay = new StateFileOverlay(name, result);
    stateFile.server().forEach(overlay::server);
    stateFile.sentinel().forEach(overlay::sentinel);
    stateFile.masters().forEach(overlay::master);
    stateFile.views().forEach(overlay::view);
    stateFile.roles().forEach(overlay::role);
    stateFile.lineChanges().forEach(overlay::lineChange);
    stateFile.stock().forEach(overlay::stock);
    stateFile.copies().forEach(overlay::copies);
    return overlay.problems;
  }

  private void server(String name, Replacement replacement) {
    Optional<Directive> directive = Directives.server(name);
    if (directive.isEmpty()) {
      unknown(name);
      return;
    }
    List<List<String>> configured = result.serverArguments.getOrDefault(name, List.of());
    if (!configured.equals(replacement.over()) && !configured.equals(replacement.value())) {
      warnOverridden(name, Optional.empty());
    } else {
      attempt(
          directive.get(),
          Optional.empty(),
          () -> {
            if (name.equals(Directive.USER)) {
              result.server.clear(directive.get());
            }
            for (List<String> line : replacement.value()) {
              result.server.apply(directive.get(), DirectiveArguments.ofText(line));
            }
            result.serverArguments.put(name, replacement.value());
          });
    }
  }

  private void sentinel(String name, Replacement replacement) {
    Optional<Directive> directive = Directives.sentinel(name);
    if (directive.isEmpty()) {
      unknown(name);
      return;
    }
    List<List<String>> configured = StateDraft.render(directive.get(), result.durableState());
    put(directive.get(), result.state, Optional.empty(), configured, replacement);
  }

  private void master(String name, Map<String, Replacement> values) {
    Optional<Replacement> defining = definition(name, values);
    defining.ifPresent(replacement -> define(name, replacement.value().get(0)));
    MasterDraft draft = result.state.masters.get(name);
    if (draft == null) {
      result.warn(origin, "", Optional.of(name), "is ignored: this master is no longer monitored");
      return;
    }
    values.keySet().stream()
        .filter(word -> Directives.master(word).isEmpty())
        .forEach(this::unknown);
    // Take the snapshot first: a new master address would hide the known-replica line for it.
    Primary written = draft.build(ParsedConfig.NO_ID);
    for (Directive directive : Directives.of(Scope.PRIMARY)) {
      Replacement replacement = values.get(directive.name());
      if (replacement != null && !replacement.equals(defining.orElse(null))) {
        List<List<String>> configured = MasterDraft.render(directive, written);
        put(directive, draft, Optional.of(name), configured, replacement);
      }
    }
  }

  private void view(String name, View view) {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.view = Optional.of(view);
    }
  }

  private void role(String name, SavedRole role) {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.role = role;
    }
  }

  private void stock(String name, StockMemory memory) {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.stock = memory;
    }
  }

  private void copies(String name, Map<Endpoint, SavedCopy> states) {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.copies = states;
    }
  }

  private void lineChange(String name, LineChange change) {
    MasterDraft draft = result.state.masters.get(name);
    if (draft != null) {
      draft.lineChange = Optional.of(change);
    }
  }

  /** The {@code monitor} entry of a master that was added at run time and has no line. */
  private Optional<Replacement> definition(String name, Map<String, Replacement> values) {
    return Optional.ofNullable(values.get(Directive.MONITOR))
        .filter(replacement -> !result.state.masters.containsKey(name))
        .filter(replacement -> replacement.over().isEmpty() && replacement.value().size() == 1);
  }

  private void define(String name, List<String> line) {
    attempt(
        Directives.master(Directive.MONITOR).orElseThrow(),
        Optional.of(name),
        () -> {
          DirectiveArguments arguments = DirectiveArguments.ofText(line);
          arguments.requireCount(3, 3, "<ip> <port> <quorum>");
          result.state.masters.put(
              name, MasterDraft.define(name, arguments, result.server.directory));
        });
  }

  private void put(
      Directive directive,
      ConfigDraft draft,
      Optional<String> master,
      List<List<String>> configured,
      Replacement replacement) {
    boolean raises = directive.name().endsWith("-epoch"); // Epochs never decrease.
    if (same(directive.shape(), configured, replacement.value())) {
      return;
    }
    boolean expected =
        same(directive.shape(), configured, replacement.over())
            || (replacement.over().isEmpty() && isLevelNone(directive, configured));
    if (!expected && KnownNodes.DIRECTIVES.contains(directive.name())) {
      List<List<String>> merged = KnownNodes.lines(replacement, configured);
      attempt(directive, master, () -> replace(directive, draft, merged));
      return;
    }
    if (!raises && !expected) {
      warnOverridden(directive.name(), master);
    }
    if (raises || expected) {
      attempt(directive, master, () -> replace(directive, draft, replacement.value()));
    } else if (directive.name().equals(Directive.MONITOR)) {
      List<List<String>> merged = mergedDefinition(configured, replacement);
      attempt(directive, master, () -> replace(directive, draft, merged));
    }
  }

  /**
   * State files up to release 1.5.0 record such a line as missing. Taking it for an edit would
   * lower the level that was set at run time.
   */
  private static boolean isLevelNone(Directive directive, List<List<String>> configured) {
    return directive.name().equals("write-safety")
        && configured.equals(List.of(List.of(WriteSafety.NONE.wireName())));
  }

  /**
   * Merges address and quorum separately: an operator who edits the quorum does not intend to
   * restore the address from before a failover.
   */
  private static List<List<String>> mergedDefinition(
      List<List<String>> configured, Replacement replacement) {
    boolean comparable =
        Stream.of(configured, replacement.value(), replacement.over())
            .allMatch(lines -> lines.size() == 1 && lines.get(0).size() == 3);
    if (!comparable) {
      return configured;
    }
    List<String> line = configured.get(0);
    List<String> value = replacement.value().get(0);
    List<String> over = replacement.over().get(0);
    List<String> address = line.subList(0, 2).equals(over.subList(0, 2)) ? value : line;
    List<String> quorum = line.get(2).equals(over.get(2)) ? value : line;
    return List.of(List.of(address.get(0), address.get(1), quorum.get(2)));
  }

  static void replace(Directive directive, ConfigDraft draft, List<List<String>> lines)
      throws InvalidValueException {
    if (directive.shape() == Shape.MANY) {
      draft.clear(directive);
    } else if (lines.isEmpty()) {
      draft.reset(directive);
    }
    for (List<String> line : lines) {
      draft.apply(directive, DirectiveArguments.ofText(line));
    }
  }

  /** Whether two lists of lines are equivalent. Multi-line directives ignore order. */
  static boolean same(Shape shape, List<List<String>> one, List<List<String>> other) {
    return shape == Shape.MANY
        ? new HashSet<>(one).equals(new HashSet<>(other))
        : one.equals(other);
  }

  private void warnOverridden(String name, Optional<String> master) {
    result.warn(
        origin,
        name,
        master,
        "is ignored: the configuration was changed after this value was set at run time");
  }

  private void unknown(String name) {
    String rule = "is not a known directive: a different release wrote this file";
    problems.add(new Problem(origin, name, Optional.empty(), rule, Optional.empty()));
  }

  private interface Attempt {
    void run() throws InvalidValueException;
  }

  private void attempt(Directive directive, Optional<String> master, Attempt attempt) {
    try {
      attempt.run();
    } catch (InvalidValueException e) {
      InvalidValueException shown = directive.secret() ? e.hidden() : e;
      Problem problem = new Problem(origin, directive.name(), master, shown.rule(), shown.value());
      (e.isWarning() ? result.warnings : problems).add(problem);
    }
  }
}
