package io.sentinelha.core.config;

import io.sentinelha.core.config.SideFile.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes the state file: everything in the current state that the configuration lines lack. */
final class Difference {

  private Difference() {}

  /**
   * Returns the state file that turns the configuration into the wanted state.
   *
   * @param server server directives that were set at run time, with their arguments
   * @param said the configuration without a state file
   * @param known every master that this supervisor has monitored. Other masters in the
   *     configuration were added by the operator and are not recorded as removed
   */
  static SideFile between(
      DurableState wanted,
      Map<String, List<List<String>>> server,
      Interpretation said,
      Set<String> known) {
    DurableState written = said.stateOf();
    Map<String, Replacement> sentinel = new LinkedHashMap<>();
    for (Directive directive : Directives.of(Scope.SENTINEL)) {
      compare(directive, StateDraft.show(directive, wanted), StateDraft.show(directive, written))
          .ifPresent(r -> sentinel.put(directive.name(), r));
    }
    Map<String, Primary> writtenPrimaries = new LinkedHashMap<>();
    written.primaries().forEach(primary -> writtenPrimaries.put(primary.name(), primary));
    Map<String, Map<String, Replacement>> primaries = new LinkedHashMap<>();
    for (Primary primary : wanted.primaries()) {
      Optional<Primary> there = Optional.ofNullable(writtenPrimaries.remove(primary.name()));
      Map<String, Replacement> values = compare(primary, there);
      if (!values.isEmpty()) {
        primaries.put(primary.name(), values);
      }
    }
    Set<String> removed = new LinkedHashSet<>(writtenPrimaries.keySet());
    removed.addAll(said.undefined);
    removed.retainAll(known);
    return new SideFile(server(server, said), sentinel, primaries, List.copyOf(removed));
  }

  private static Map<String, Replacement> server(
      Map<String, List<List<String>>> wanted, Interpretation said) {
    Map<String, Replacement> values = new LinkedHashMap<>();
    wanted.forEach(
        (name, lines) -> {
          List<List<String>> there = said.serverArguments.getOrDefault(name, List.of());
          if (!lines.equals(there) && !(there.isEmpty() && isStandard(name, lines))) {
            values.put(name, new Replacement(lines, there));
          }
        });
    return values;
  }

  /** Whether the lines only state the directive's default. */
  static boolean isStandard(String serverDirective, List<List<String>> lines) {
    return Directives.server(serverDirective).filter(d -> d.isStandard(lines)).isPresent();
  }

  private static Map<String, Replacement> compare(Primary wanted, Optional<Primary> there) {
    Primary base = there.orElseGet(() -> justDefined(wanted));
    Map<String, Replacement> values = new LinkedHashMap<>();
    for (Directive directive : Directives.of(Scope.PRIMARY)) {
      List<List<String>> value = PrimaryDraft.show(directive, wanted);
      if (there.isEmpty() && directive.name().equals(Directive.MONITOR)) {
        values.put(directive.name(), new Replacement(value, List.of()));
      } else {
        compare(directive, value, PrimaryDraft.show(directive, base))
            .ifPresent(r -> values.put(directive.name(), r));
      }
    }
    return values;
  }

  /** The master as its {@code monitor} line alone would define it. */
  private static Primary justDefined(Primary wanted) {
    return new PrimaryDraft(
            wanted.name(), wanted.address(), wanted.settings().quorum(), Path.of(""))
        .freeze(Interpretation.NO_ID);
  }

  private static Optional<Replacement> compare(
      Directive directive, List<List<String>> value, List<List<String>> over) {
    return Overlay.same(directive.shape(), value, over)
        ? Optional.empty()
        : Optional.of(new Replacement(value, over));
  }
}
