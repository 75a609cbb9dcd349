package io.sentinelha.cli.client;

import io.sentinelha.core.engine.NodeInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The figures of a data node's INFO reply that commands need beyond {@link NodeInfo}. An absent
 * number is 0.
 *
 * @param pendingFrees objects of an asynchronous flush that still take memory
 * @param responsiveReplicas those that are online, and were silent for less than 5 s
 * @param timeMicros the node's time of day
 * @param keys by the number of the database
 */
public record NodeStats(
    long maxMemory,
    long datasetBytes,
    long pendingFrees,
    long evictedKeys,
    long clients,
    long replicas,
    long responsiveReplicas,
    long timeMicros,
    Optional<String> valkeyVersion,
    Map<Integer, Long> keys,
    List<String> modules) {

  private static final Pattern DATABASE = Pattern.compile("db(\\d{1,9}):keys=(\\d{1,18}).*");
  private static final Pattern MODULE = Pattern.compile("module:name=([^,]+).*");
  private static final Pattern RESPONSIVE_REPLICA =
      Pattern.compile("slave\\d+:.*state=online,.*lag=[0-4](,.*)?");

  /** A standby's link or a backup, which announce no port and confirm no write. */
  private static final Pattern NO_REPLICA = Pattern.compile("slave\\d+:.*,port=(0|-1),.*");

  public static NodeStats parse(String info) {
    Map<String, String> fields = new HashMap<>();
    Map<Integer, Long> keys = new TreeMap<>();
    List<String> modules = new ArrayList<>();
    long responsive = 0;
    long others = 0;
    for (String line : info.lines().toList()) {
      Matcher database = DATABASE.matcher(line);
      Matcher module = MODULE.matcher(line);
      int colon = line.indexOf(':');
      if (database.matches()) {
        keys.put(Integer.parseInt(database.group(1)), Long.parseLong(database.group(2)));
      } else if (module.matches()) {
        modules.add(module.group(1));
      } else if (NO_REPLICA.matcher(line).matches()) {
        others++;
      } else if (RESPONSIVE_REPLICA.matcher(line).matches()) {
        responsive++;
      } else if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return new NodeStats(
        number(fields, "maxmemory"),
        number(fields, "used_memory_dataset"),
        number(fields, "lazyfree_pending_objects"),
        number(fields, "evicted_keys"),
        number(fields, "connected_clients"),
        number(fields, "connected_slaves") - others,
        responsive,
        number(fields, "server_time_usec"),
        Optional.ofNullable(fields.get("valkey_version")),
        Map.copyOf(keys),
        List.copyOf(modules));
  }

  private static long number(Map<String, String> fields, String name) {
    String value = fields.getOrDefault(name, "");
    return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : 0;
  }

  /** The keys in one database, or in all. */
  public long keysIn(Optional<Integer> database) {
    if (database.isPresent()) {
      return keys.getOrDefault(database.get(), 0L);
    }
    return keys.values().stream().mapToLong(Long::longValue).sum();
  }
}
