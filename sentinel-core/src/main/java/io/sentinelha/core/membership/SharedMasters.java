package io.sentinelha.core.membership;

import io.sentinelha.core.config.MasterOptions;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts between monitored masters and the roster's shared settings. A master's key is its name;
 * an option's key is the name, a line feed and the option. The address is only the initial one:
 * after a failover, hello messages spread the new address.
 */
final class SharedMasters {

  private static final char SEPARATOR = '\n';

  private SharedMasters() {}

  static SortedMap<String, String> of(List<DurableState.Primary> masters) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (DurableState.Primary master : masters) {
      String prefix = master.name() + SEPARATOR;
      texts.put(master.name(), text(master.address()));
      texts.put(prefix + "quorum", Integer.toString(master.settings().quorum()));
      MasterOptions.of(master).forEach((option, value) -> texts.put(prefix + option, value));
    }
    return texts;
  }

  private static String text(Endpoint address) {
    return address.host() + " " + address.port();
  }

  /** The change of the shared settings for SENTINEL MONITOR. */
  static SortedMap<String, Optional<String>> monitor(Event.Monitor event) {
    SortedMap<String, Optional<String>> change = new TreeMap<>();
    change.put(event.name(), Optional.of(text(event.address())));
    change.put(event.name() + SEPARATOR + "quorum", Optional.of(Integer.toString(event.quorum())));
    return change;
  }

  /** The change for SENTINEL REMOVE. */
  static SortedMap<String, Optional<String>> remove(String name, Map<String, String> shared) {
    SortedMap<String, Optional<String>> change = new TreeMap<>();
    shared.keySet().stream()
        .filter(key -> nameIn(key).equals(name))
        .forEach(key -> change.put(key, Optional.empty()));
    return change;
  }

  /** The change for SENTINEL SET. */
  static SortedMap<String, Optional<String>> set(Event.Set event) {
    SortedMap<String, Optional<String>> change = new TreeMap<>();
    List<String> arguments = event.options();
    for (int i = 0; i + 1 < arguments.size(); i += 2) {
      String option =
          arguments.get(i).toLowerCase(Locale.ROOT).replace("primary-reboot", "master-reboot");
      if (option.equals("rename-command") && i + 2 < arguments.size()) {
        i++;
        option += " " + arguments.get(i).toUpperCase(Locale.ROOT);
      }
      change.put(event.name() + SEPARATOR + option, Optional.of(arguments.get(i + 1)));
    }
    return change;
  }

  /**
   * The local masters that the other settings have at the same address, with none of their options
   * missing. They need not be re-added, so they keep their known replicas and their scripts.
   */
  static SortedMap<String, String> alike(Map<String, String> own, Map<String, String> other) {
    Set<String> differing =
        own.keySet().stream()
            .filter(key ->
                !other.containsKey(key)
                    || (key.equals(nameIn(key)) && !Objects.equals(own.get(key), other.get(key))))
            .map(SharedMasters::nameIn)
            .collect(Collectors.toSet());
    SortedMap<String, String> kept = new TreeMap<>(own);
    kept.keySet().removeIf(key -> differing.contains(nameIn(key)));
    return kept;
  }

  /**
   * Replaces a master's shared address with its current one, if a failover has made the shared one
   * a replica. The shared address may be old, and the only one that other members know.
   */
  static SortedMap<String, String> moved(
      SortedMap<String, String> shared, String name, Endpoint now, List<Endpoint> replicas) {
    String listed = shared.get(name);
    if (listed == null || !replicas.contains(parseAddress(listed))) {
      return shared;
    }
    SortedMap<String, String> moved = new TreeMap<>(shared);
    moved.put(name, text(now));
    return moved;
  }

  /** The engine events that turn one version of the shared settings into another. */
  static List<Event> events(Map<String, String> before, Map<String, String> after) {
    List<Event> events = new ArrayList<>();
    for (String key : before.keySet()) {
      if (key.indexOf(SEPARATOR) < 0 && !after.containsKey(key)) {
        events.add(new Event.Remove(0, key));
      }
    }
    for (Map.Entry<String, String> entry : after.entrySet()) {
      String key = entry.getKey();
      String name = nameIn(key);
      boolean isNew = !before.containsKey(name);
      if (key.equals(name)) {
        if (isNew) {
          String quorum = after.getOrDefault(name + SEPARATOR + "quorum", "1");
          events.add(
              new Event.Monitor(0, name, parseAddress(entry.getValue()), Integer.parseInt(quorum)));
        }
      } else if (isNew || !entry.getValue().equals(before.get(key))) {
        events.add(new Event.Set(0, name, arguments(key, entry.getValue())));
      }
    }
    return events;
  }

  /** The events that restore the scripts of a re-added master; scripts are local settings. */
  static List<Event> scripts(String name, PrimarySettings own) {
    return Stream.concat(
            own.notificationScript().map(path -> List.of("notification-script", path)).stream(),
            own.reconfigScript().map(path -> List.of("client-reconfig-script", path)).stream())
        .<Event>map(arguments -> new Event.Set(0, name, arguments))
        .toList();
  }

  private static Endpoint parseAddress(String text) {
    int blank = text.lastIndexOf(' ');
    return new Endpoint(text.substring(0, blank), Integer.parseInt(text.substring(blank + 1)));
  }

  private static List<String> arguments(String key, String value) {
    String option = key.substring(key.indexOf(SEPARATOR) + 1);
    return Stream.concat(Stream.of(option.split(" ", 2)), Stream.of(value)).toList();
  }

  private static String nameIn(String key) {
    int end = key.indexOf(SEPARATOR);
    return end < 0 ? key : key.substring(0, end);
  }
}
