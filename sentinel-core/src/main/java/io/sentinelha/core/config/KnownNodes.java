package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Keeps the replicas and peers that a supervisor has discovered through edits of its file. An edit
 * can add nodes, but a missing line is no order to forget one: templates lack these lines.
 */
final class KnownNodes {

  static final Set<String> DIRECTIVES = Set.of("known-replica", "known-sentinel");

  private static final List<String> GROUP =
      List.of(Directive.MONITOR, "config-epoch", "known-replica", "known-sentinel");

  private KnownNodes() {}

  static List<Endpoint> replicas(Primary running, Primary file) {
    return union(running.replicas(), file.replicas(), Endpoint::equals);
  }

  static List<Peer> peers(Primary running, Primary file) {
    return union(
        running.peers(),
        file.peers(),
        (one, other) -> one.address().equals(other.address()) || one.runId().equals(other.runId()));
  }

  /** The saved lines, and those that the configuration has gained since. */
  static List<List<String>> lines(Replacement saved, List<List<String>> configured) {
    return union(
        saved.value(),
        configured.stream().filter(line -> !saved.over().contains(line)).toList(),
        KnownNodes::isSameNode);
  }

  /** A line has a host, a port and, for a peer, an ID. */
  private static boolean isSameNode(List<String> one, List<String> other) {
    return one.size() == other.size()
        && one.size() >= 2
        && (one.subList(0, 2).equals(other.subList(0, 2))
            || (one.size() == 3 && one.get(2).equals(other.get(2))));
  }

  private static <T> List<T> union(List<T> known, List<T> added, BiPredicate<T, T> isSame) {
    List<T> all = new ArrayList<>(known);
    added.stream()
        .filter(node -> known.stream().noneMatch(other -> isSame.test(node, other)))
        .forEach(all::add);
    return all;
  }

  /**
   * Adds each group's nodes to a state file, even if the configuration has them too. A read-only
   * file can be replaced at any time, and nothing would write them back.
   */
  static StateFileContent addTo(StateFileContent stateFile, DurableState state) {
    Map<String, Map<String, Replacement>> masters = new LinkedHashMap<>(stateFile.masters());
    for (Primary master : state.primaries()) {
      if (master.replicas().isEmpty() && master.peers().isEmpty()) {
        continue;
      }
      Map<String, Replacement> values =
          new LinkedHashMap<>(masters.getOrDefault(master.name(), Map.of()));
      for (String name : GROUP) {
        List<List<String>> lines =
            MasterDraft.render(Directives.master(name).orElseThrow(), master);
        if (!lines.isEmpty()) {
          values.putIfAbsent(name, new Replacement(lines, lines));
        }
      }
      masters.put(master.name(), values);
    }
    return stateFile.withMasters(masters);
  }
}
