package io.sentinelha.core.config;

import io.sentinelha.core.config.StateLines.Slot;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a file or a running supervisor has set, in a form that can be compared by setting. */
final class ConfigSnapshot {

  // The two parts of a monitor line. The slot "monitor" itself stands for the master's existence.
  static final String ADDRESS = "address";
  static final String QUORUM = "quorum";

  private final DurableState state;
  private final Map<String, List<List<String>>> server;
  private final Map<String, Primary> masters = new HashMap<>();

  /** Computed on demand: most saves compare nothing. */
  private volatile @Nullable Map<Slot, Set<List<String>>> values;

  /**
   * @param server the arguments of each line, by server directive
   */
  ConfigSnapshot(DurableState state, Map<String, List<List<String>>> server) {
    this.state = state;
    this.server = new LinkedHashMap<>(server);
    state.primaries().forEach(master -> masters.put(master.name(), master));
  }

  static ConfigSnapshot of(ParsedConfig parsed) {
    return new ConfigSnapshot(parsed.durableState(), parsed.serverArguments);
  }

  DurableState state() {
    return state;
  }

  Map<String, List<List<String>>> server() {
    return server;
  }

  Optional<Primary> master(String name) {
    return Optional.ofNullable(masters.get(name));
  }

  List<List<String>> users() {
    return server.getOrDefault(Directive.USER, List.of());
  }

  boolean has(String user) {
    return !value(user(user)).isEmpty();
  }

  static Slot user(String name) {
    return new Slot(Directive.USER + " " + name, "");
  }

  /** Whether a {@code sentinel} directive is a choice of the operator, and not learned state. */
  static boolean isOption(Directive directive) {
    return directive.shape() == Shape.UNLESS_DEFAULT || directive.name().equals("rename-command");
  }

  /** The arguments of each line; none for a default, an epoch, a pause or a removal. */
  Set<List<String>> value(Slot slot) {
    return values().getOrDefault(slot, Set.of());
  }

  /** The options with a single line for which this file has the wanted value already. */
  Set<Slot> sameOptions(DurableState wanted) {
    Set<Slot> same = new HashSet<>();
    for (Directive option : Directives.of(Directive.Scope.SENTINEL)) {
      if (option.shape() == Shape.UNLESS_DEFAULT
          && StateDraft.render(option, state).equals(StateDraft.render(option, wanted))) {
        same.add(new Slot(option.name(), ""));
      }
    }
    same.remove(new Slot("resolve-hostnames", "")); // Host names imply it, but not for Redis.
    for (Primary master : wanted.primaries()) {
      Primary written = masters.get(master.name());
      for (Directive option : Directives.of(Directive.Scope.PRIMARY)) {
        if (written != null
            && option.shape() == Shape.UNLESS_DEFAULT
            && MasterDraft.render(option, written).equals(MasterDraft.render(option, master))) {
          same.add(new Slot(option.name(), master.name()));
        }
      }
    }
    return same;
  }

  Set<Slot> differences(ConfigSnapshot other) {
    Set<Slot> slots = new HashSet<>(values().keySet());
    slots.addAll(other.values().keySet());
    slots.removeIf(slot -> value(slot).equals(other.value(slot)));
    return slots;
  }

  /** The settings of this file that commands have replaced, and the credentials that it lacks. */
  Set<Slot> outdatedBy(ConfigSnapshot running) {
    Set<Slot> slots = differences(running);
    slots.removeIf(slot -> !isOutdated(slot));
    running.server.forEach((name, lines) -> {
      if (!name.equals("loglevel") && !lines.equals(server.getOrDefault(name, List.of()))) {
        slots.add(new Slot(name, ""));
      }
    });
    return slots;
  }

  private boolean isOutdated(Slot slot) {
    String name = slot.directive();
    if (!slot.master().isEmpty() && master(slot.master()).isEmpty()) {
      return false;
    }
    if (name.equals(Directive.MONITOR) || name.equals(QUORUM)) {
      return true;
    }
    return (slot.master().isEmpty() ? Directives.sentinel(name) : Directives.master(name))
        .filter(option -> isOption(option) && (option.secret() || !value(slot).isEmpty()))
        .isPresent();
  }

  /** Names settings for a message, without their values. A master stands for its options. */
  static String describe(Collection<Slot> slots) {
    return slots.stream()
        .filter(slot ->
            slot.directive().equals(Directive.MONITOR)
                || !slots.contains(new Slot(Directive.MONITOR, slot.master())))
        .map(slot ->
            slot.directive() + (slot.master().isEmpty() ? "" : " for '" + slot.master() + "'"))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private Map<Slot, Set<List<String>>> values() {
    Map<Slot, Set<List<String>>> all = values;
    if (all == null) {
      all = collect();
      values = all;
    }
    return all;
  }

  private Map<Slot, Set<List<String>>> collect() {
    Map<Slot, Set<List<String>>> all = new HashMap<>();
    for (StateLines.StateLine line : StateLines.of(state)) {
      String name = line.directive().name();
      List<String> arguments = line.arguments();
      boolean isCompared =
          switch (name) {
            case "known-replica", "known-sentinel" -> true;
            case "myid" -> !state.myId().equals(ParsedConfig.NO_ID);
            default -> isOption(line.directive()) && !line.isDefault();
          };
      if (name.equals(Directive.MONITOR)) {
        all.put(line.slot(), Set.of(List.of()));
        all.put(new Slot(ADDRESS, line.slot().master()), Set.of(arguments.subList(0, 2)));
        all.put(new Slot(QUORUM, line.slot().master()), Set.of(arguments.subList(2, 3)));
      } else if (isCompared) {
        all.computeIfAbsent(line.slot(), slot -> new HashSet<>()).add(arguments);
      }
    }
    server.forEach((name, lines) -> all.put(new Slot(name, ""), Set.copyOf(lines)));
    all.remove(new Slot(Directive.USER, ""));
    users().forEach(line -> all.put(user(line.get(0)), Set.of(line)));
    return all;
  }
}
