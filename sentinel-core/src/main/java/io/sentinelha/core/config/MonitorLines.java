package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Chooses the {@code monitor} address that the state file records as accounted for. At the next
 * start, {@link SupersededState} takes any other address for a change.
 */
final class MonitorLines {

  /** By master: the saved replica that its line was changed to before this start. */
  private final Map<String, Endpoint> undecided;

  /** By master: a line that was written to a read-only file while it named the master. */
  private final Map<String, Endpoint> noted = new HashMap<>();

  MonitorLines(Map<String, Endpoint> changed) {
    this.undecided = new ConcurrentHashMap<>(changed);
  }

  Map<String, Endpoint> undecided() {
    return Map.copyOf(undecided);
  }

  void decided(String master) {
    undecided.remove(master);
  }

  /**
   * Notes the lines that a playbook has changed to the master of the day. They ask for no move,
   * whatever becomes of that server later.
   *
   * @param before the state of the last save; the present one may follow a failover
   */
  void noteEdits(ConfigSnapshot file, ConfigSnapshot before, ConfigSnapshot now) {
    Map<String, Endpoint> earlier = Map.copyOf(noted);
    noted.clear();
    for (Primary line : file.state().primaries()) {
      List<Endpoint> masters =
          Stream.of(before, now)
              .flatMap(state -> state.master(line.name()).stream())
              .map(Primary::address)
              .toList();
      if (line.address().equals(earlier.get(line.name()))
          || SameServer.among(masters, line.address()).isPresent()) {
        noted.put(line.name(), line.address());
      }
    }
  }

  /** The file has its lines of the start again. */
  void forgetEdits() {
    noted.clear();
  }

  /** An undecided line is not recorded, so that the next start finds it changed again. */
  StateFileContent recordIn(StateFileContent stateFile) {
    Map<String, Map<String, Replacement>> masters = new LinkedHashMap<>(stateFile.masters());
    masters.replaceAll(this::recordIn);
    return stateFile.withMasters(masters);
  }

  private Map<String, Replacement> recordIn(String master, Map<String, Replacement> values) {
    Replacement monitor = values.get(Directive.MONITOR);
    Endpoint line = noted.get(master);
    if (monitor == null || (line == null && !undecided.containsKey(master))) {
      return values;
    }
    List<String> address = line == null ? monitor.value().get(0) : arguments(line);
    Map<String, Replacement> recorded = new LinkedHashMap<>(values);
    recorded.put(
        Directive.MONITOR, new Replacement(monitor.value(), moved(monitor.over(), address)));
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
