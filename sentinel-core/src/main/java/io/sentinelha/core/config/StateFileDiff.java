package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.view.View;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes the state file: everything in the current state that the configuration lines lack. */
final class StateFileDiff {

  private StateFileDiff() {}

  /**
   * Returns the state file that turns the configuration into the wanted state.
   *
   * @param server server directives that were set at run time, with their arguments
   * @param configured the configuration without a state file
   * @param known every master that this supervisor has monitored. Other masters in the
   *     configuration were added by the operator and are not recorded as removed
   */
  static StateFileContent between(
      DurableState wanted,
      Map<String, List<List<String>>> server,
      ParsedConfig configured,
      Set<String> known) {
    DurableState written = configured.durableState();
    Map<String, Replacement> sentinel = new LinkedHashMap<>();
    for (Directive directive : Directives.of(Scope.SENTINEL)) {
      compare(
              directive,
              StateDraft.render(directive, wanted),
              StateDraft.render(directive, written))
          .ifPresent(r -> sentinel.put(directive.name(), r));
    }
    Map<String, Primary> writtenMasters = new LinkedHashMap<>();
    written.primaries().forEach(master -> writtenMasters.put(master.name(), master));
    Map<String, Map<String, Replacement>> masters = new LinkedHashMap<>();
    Map<String, View> views = new LinkedHashMap<>();
    Map<String, SavedRole> roles = new LinkedHashMap<>();
    Map<String, LineChange> lineChanges = new LinkedHashMap<>();
    Map<String, StockMemory> stock = new LinkedHashMap<>();
    Map<String, Map<Endpoint, SavedCopy>> copies = new LinkedHashMap<>();
    for (Primary master : wanted.primaries()) {
      Optional<Primary> existing = Optional.ofNullable(writtenMasters.remove(master.name()));
      if (!master.view().equals(existing.flatMap(Primary::view))) {
        master.view().ifPresent(view -> views.put(master.name(), view));
      }
      if (!master.role().equals(existing.map(Primary::role).orElse(SavedRole.NONE))
          && !master.role().equals(SavedRole.NONE)) {
        roles.put(master.name(), master.role());
      }
      if (!master.lineChange().equals(existing.flatMap(Primary::lineChange))) {
        master.lineChange().ifPresent(line -> lineChanges.put(master.name(), line));
      }
      if (!master.stock().equals(existing.map(Primary::stock).orElse(StockMemory.NONE))
          && !master.stock().equals(StockMemory.NONE)) {
        stock.put(master.name(), master.stock());
      }
      if (!master.copies().equals(existing.map(Primary::copies).orElse(Map.of()))
          && !master.copies().isEmpty()) {
        copies.put(master.name(), master.copies());
      }
      Map<String, Replacement> values = compare(master, existing);
      if (!values.isEmpty()) {
        masters.put(master.name(), values);
      }
    }
    Set<String> removed = new LinkedHashSet<>(writtenMasters.keySet());
    removed.addAll(configured.undefined);
    removed.retainAll(known);
    Map<String, Replacement> settings = server(server, configured);
    Optional<String> requirePassHash =
        settings.containsKey(Directive.USER)
            ? Optional.of(DefaultUser.hash(configured.server.requirePass.orElse("")))
            : Optional.empty();
    return new StateFileContent(
        settings,
        sentinel,
        masters,
        List.copyOf(removed),
        views,
        roles,
        lineChanges,
        stock,
        copies,
        requirePassHash);
  }

  private static Map<String, Replacement> server(
      Map<String, List<List<String>>> wanted, ParsedConfig configured) {
    Map<String, Replacement> values = new LinkedHashMap<>();
    wanted.forEach((name, lines) -> {
      List<List<String>> existing = configured.serverArguments.getOrDefault(name, List.of());
      if (!lines.equals(existing) && !(existing.isEmpty() && isDefault(name, lines))) {
        values.put(name, new Replacement(lines, existing));
      }
    });
    return values;
  }

  /** Whether the lines only state the directive's default. */
  static boolean isDefault(String serverDirective, List<List<String>> lines) {
    return Directives.server(serverDirective).filter(d -> d.isDefault(lines)).isPresent();
  }

  private static Map<String, Replacement> compare(Primary wanted, Optional<Primary> existing) {
    Primary base = existing.orElseGet(() -> withDefaults(wanted));
    Map<String, Replacement> values = new LinkedHashMap<>();
    for (Directive directive : Directives.of(Scope.PRIMARY)) {
      List<List<String>> value = MasterDraft.render(directive, wanted);
      if (existing.isEmpty() && directive.name().equals(Directive.MONITOR)) {
        values.put(directive.name(), new Replacement(value, List.of()));
      } else {
        compare(directive, value, MasterDraft.render(directive, base))
            .ifPresent(r -> values.put(directive.name(), r));
      }
    }
    if (KnownNodes.DIRECTIVES.stream().anyMatch(values::containsKey)) {
      // The next start must be able to tell whether they were found through the same line.
      List<List<String>> line =
          MasterDraft.render(Directives.master(Directive.MONITOR).orElseThrow(), base);
      values.putIfAbsent(Directive.MONITOR, new Replacement(line, line));
    }
    return values;
  }

  /** The master as its {@code monitor} line alone would define it. */
  private static Primary withDefaults(Primary wanted) {
    return new MasterDraft(wanted.name(), wanted.address(), wanted.settings().quorum(), Path.of(""))
        .build(ParsedConfig.NO_ID);
  }

  private static Optional<Replacement> compare(
      Directive directive, List<List<String>> value, List<List<String>> over) {
    return StateFileOverlay.same(directive.shape(), value, over)
        ? Optional.empty()
        : Optional.of(new Replacement(value, over));
  }
}
