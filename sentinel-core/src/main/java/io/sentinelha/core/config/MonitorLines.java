package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers what the {@code monitor} lines of a read-only file held when each master last changed.
 * At the next start, {@link SupersededState} takes any other address for a later change. Redis
 * Sentinel gets the same order by rewriting its file at each failover.
 */
final class MonitorLines {

  /** By master; absent if it has not changed since the start. */
  private final Map<String, Endpoint> atLastChange = new HashMap<>();

  /** The masters of a save that have another address than in the save before it. */
  static List<Primary> changedMasters(ConfigSnapshot before, ConfigSnapshot now) {
    Map<String, Endpoint> earlier = new HashMap<>();
    before.state().primaries().forEach(master -> earlier.put(master.name(), master.address()));
    return now.state().primaries().stream()
        .filter(master ->
            !master.address().equals(earlier.getOrDefault(master.name(), master.address())))
        .toList();
  }

  /** A line that names a server outside the group is about another group, and is not outdated. */
  void noteChange(Primary master, ConfigSnapshot file) {
    List<Endpoint> nodes = new ArrayList<>(master.replicas());
    nodes.add(master.address());
    file.master(master.name())
        .map(Primary::address)
        .filter(line -> SameServer.among(nodes, line).isPresent())
        .ifPresent(line -> atLastChange.put(master.name(), line));
  }

  void noteUnedited(Primary master) {
    atLastChange.remove(master.name());
  }

  StateFileContent recordIn(StateFileContent stateFile) {
    Map<String, Map<String, Replacement>> masters = new LinkedHashMap<>(stateFile.masters());
    masters.replaceAll(this::recordIn);
    return stateFile.withMasters(masters);
  }

  private Map<String, Replacement> recordIn(String master, Map<String, Replacement> values) {
    Replacement monitor = values.get(Directive.MONITOR);
    Endpoint line = atLastChange.get(master);
    if (monitor == null || line == null) {
      return values;
    }
    Map<String, Replacement> recorded = new LinkedHashMap<>(values);
    recorded.put(
        Directive.MONITOR,
        new Replacement(monitor.value(), moved(monitor.over(), arguments(line))));
    return recorded;
  }

  static List<String> arguments(Endpoint address) {
    return List.of(address.host(), Integer.toString(address.port()));
  }

  /** The same lines with another address, so that the quorum is merged as usual. */
  static List<List<String>> moved(List<List<String>> lines, List<String> address) {
    return lines.stream()
        .map(line -> line.size() == 3 ? List.of(address.get(0), address.get(1), line.get(2)) : line)
        .toList();
  }
}
