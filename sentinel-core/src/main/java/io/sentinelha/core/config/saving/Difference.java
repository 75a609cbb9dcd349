package io.sentinelha.core.config.saving;

import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.config.directives.Interpretation;
import io.sentinelha.core.config.directives.PrimaryDirectives;
import io.sentinelha.core.config.directives.PrimaryDraft;
import io.sentinelha.core.config.directives.SentinelDirectives;
import io.sentinelha.core.config.directives.StateDirective;
import io.sentinelha.core.config.directives.StateDirective.Shape;
import io.sentinelha.core.config.reading.Overlay;
import io.sentinelha.core.config.reading.SideFile;
import io.sentinelha.core.config.reading.SideFile.Replacement;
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
public final class Difference {

  private Difference() {}

  /**
   * Returns the state file that turns the configuration into the wanted state.
   *
   * @param server server directives that were set at run time, with their arguments
   * @param said the configuration without a state file
   * @param known every master that this supervisor has monitored. Other masters in the
   *     configuration were added by the operator and are not recorded as removed
   */
  public static SideFile between(
      DurableState wanted,
      Map<String, List<List<String>>> server,
      Interpretation said,
      Set<String> known) {
    DurableState written = said.stateOf();
    Map<String, Replacement> sentinel = new LinkedHashMap<>();
    for (var directive : SentinelDirectives.ALL) {
      compare(directive, wanted, written).ifPresent(r -> sentinel.put(directive.name(), r));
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
    return lines.size() == 1 && isStandard(serverDirective, String.join(" ", lines.get(0)));
  }

  private static boolean isStandard(String serverDirective, String arguments) {
    return Directives.server(serverDirective)
        .filter(directive -> directive.info().standard().equals(arguments))
        .isPresent();
  }

  private static Map<String, Replacement> compare(Primary wanted, Optional<Primary> there) {
    Primary base = there.orElseGet(() -> justDefined(wanted));
    Map<String, Replacement> values = new LinkedHashMap<>();
    for (StateDirective<PrimaryDraft, Primary> directive : PrimaryDirectives.ALL) {
      if (there.isEmpty() && directive.name().equals(PrimaryDirectives.MONITOR)) {
        values.put(directive.name(), new Replacement(directive.show().apply(wanted), List.of()));
      } else {
        compare(directive, wanted, base).ifPresent(r -> values.put(directive.name(), r));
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

  private static <D, V> Optional<Replacement> compare(
      StateDirective<D, V> directive, V wanted, V written) {
    List<List<String>> value = directive.show().apply(wanted);
    List<List<String>> over = directive.show().apply(written);
    boolean says = directive.shape() != Shape.NEVER;
    return says && !Overlay.same(directive.shape(), value, over)
        ? Optional.of(new Replacement(value, over))
        : Optional.empty();
  }
}
