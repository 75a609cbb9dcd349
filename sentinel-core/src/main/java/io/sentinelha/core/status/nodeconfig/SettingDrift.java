package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.standby.WriteStop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the settings of two data nodes. Redis replicates no setting, so each difference takes
 * effect at a promotion.
 */
public final class SettingDrift {

  static final String REFUSES_WRITES = "its data exceeds maxmemory, so it would refuse writes";

  /**
   * What a node reports.
   *
   * @param settings the reply to CONFIG GET; it may hold passwords
   */
  public record NodeSettings(Map<String, String> settings, NodeFacts facts) {

    String get(String name) {
      return settings.getOrDefault(name, "");
    }

    /**
     * Whether a switchover to a standby has stopped its writes, which no copy may spread or undo.
     */
    public boolean isStopped() {
      return WriteStop.isMark(number("min-replicas-to-write"));
    }

    long number(String name) {
      return NUMBER.matcher(get(name)).matches() ? Long.parseLong(get(name)) : 0;
    }

    @Override
    public String toString() {
      return "NodeSettings";
    }
  }

  /** A setting that has the value {@code actual} where {@code wanted} was expected. */
  public record Difference(String name, String wanted, String actual) {
    @Override
    public String toString() {
      return TextValidator.visible("%s is '%s', not '%s'".formatted(name, actual, wanted));
    }
  }

  /** Supervisors set these themselves, on the master first, above write-safety none. */
  public static final Set<String> OF_WRITE_SAFETY =
      Set.of("min-replicas-to-write", "min-replicas-max-lag", "sync-replicas", "sync-reads");

  /** Stands for the loaded modules, which only INFO shows. */
  public static final String MODULES = "loadmodule";

  /**
   * Settings that decide which data a node keeps, and settings that change what clients see.
   * Omitted are those that only tune speed, encodings or logs, and those that identify a node.
   */
  public static final List<String> COMPARED =
      List.of(
          "maxmemory",
          "maxmemory-policy",
          "replica-ignore-maxmemory",
          "databases",
          "appendonly",
          "appendfsync",
          "no-appendfsync-on-rewrite",
          "aof-load-truncated",
          "save",
          "stop-writes-on-bgsave-error",
          "min-replicas-to-write",
          "min-replicas-max-lag",
          "sync-replicas",
          "sync-replicas-timeout",
          "sync-reads",
          "sync-reads-timeout",
          "on-exec-failure",
          "import-mode",
          "notify-keyspace-events",
          "timeout",
          "maxclients",
          "maxmemory-clients",
          "client-output-buffer-limit",
          "client-query-buffer-limit",
          "proto-max-bulk-len",
          "lua-time-limit", // The only name of busy-reply-threshold that Redis 6.2 knows.
          "tracking-table-max-keys",
          "acl-pubsub-default",
          "protected-mode",
          "tls-auth-clients",
          "tls-protocols",
          "replica-read-only",
          "replica-serve-stale-data",
          "locale-collate",
          "extended-redis-compatibility",
          "hash-seed",
          "stream-node-max-entries",
          "stream-node-max-bytes",
          "stream-idmp-duration",
          "stream-idmp-maxsize");

  /** Redis 8 lists its built-in vector sets as a module. */
  private static final String BUILT_IN_MODULE = "vectorset";

  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

  private SettingDrift() {}

  /**
   * Lists what a node has otherwise than the master, among the settings that both know.
   *
   * @param isGuarded whether the supervisors manage {@link #OF_WRITE_SAFETY}
   */
  public static List<Difference> between(
      NodeSettings master, NodeSettings node, boolean isGuarded) {
    List<Difference> found = new ArrayList<>();
    for (String name : COMPARED) {
      if (master.get(name).equals(node.get(name))) {
        continue;
      }
      boolean isIgnored =
          (isGuarded && OF_WRITE_SAFETY.contains(name))
              || (name.startsWith("min-replicas-") && (master.isStopped() || node.isStopped()))
              || (name.equals("min-replicas-max-lag")
                  && master.number("min-replicas-to-write") == 0);
      if (!isIgnored
          && master.settings().containsKey(name)
          && node.settings().containsKey(name)
          && !normalized(name, master.get(name)).equals(normalized(name, node.get(name)))) {
        found.add(new Difference(name, master.get(name), node.get(name)));
      }
    }
    List<String> wanted = modules(master);
    List<String> actual = modules(node);
    if (!actual.containsAll(wanted) && node.facts().isKnown()) {
      found.add(new Difference(MODULES, String.join(" ", wanted), String.join(" ", actual)));
    }
    return found;
  }

  /** Releases print some equal values differently. */
  private static String normalized(String name, String value) {
    return switch (name) {
      case "notify-keyspace-events" ->
          Stream.of(value.split("")).sorted().collect(Collectors.joining());
      case "client-output-buffer-limit" -> value.replace("slave", "replica");
      default -> value;
    };
  }

  /**
   * Says why data would be lost if a master with the first settings were replaced by one with the
   * second; empty if none would.
   */
  public static Optional<String> dataLoss(NodeSettings before, NodeSettings after) {
    if (before.settings().isEmpty() || after.settings().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> immediate = immediateLoss(before, after);
    if (immediate.isPresent()) {
      return immediate;
    }
    if (evictionReach(after) > evictionReach(before)) {
      return Optional.of("at maxmemory it would evict keys that are kept now");
    }
    if (persists(before) && !persists(after)) {
      return Optional.of("it would write nothing to disk");
    }
    return Optional.empty();
  }

  /**
   * Whether a node could lose data by taking these settings from another. A lower limit counts even
   * if the data fits, because a master with that limit has evicted whatever did not.
   */
  static boolean isRiskyCopy(NodeSettings from, NodeSettings to, List<Difference> copied) {
    Map<String, String> values = new HashMap<>(to.settings());
    copied.forEach(difference -> values.put(difference.name(), from.get(difference.name())));
    NodeSettings after = new NodeSettings(values, to.facts());
    boolean evictsSooner =
        after.number("maxmemory") < to.number("maxmemory")
            || (evictsAsReplica(after) && !evictsAsReplica(to));
    return dataLoss(to, after).isPresent() || (evictionReach(after) > 0 && evictsSooner);
  }

  private static boolean evictsAsReplica(NodeSettings node) {
    return node.get("replica-ignore-maxmemory").equals("no");
  }

  /** The part of {@link #dataLoss} in which the present data does not fit the second settings. */
  static Optional<String> immediateLoss(NodeSettings before, NodeSettings after) {
    long limit = after.number("maxmemory");
    long limitBefore = before.number("maxmemory");
    long used = after.facts().memory().use().used();
    if (limit > 0 && (limitBefore == 0 || limit < limitBefore) && used > limit) {
      return Optional.of(
          evictionReach(after) == 0
              ? REFUSES_WRITES
              : "its data exceeds maxmemory, so it would evict keys");
    }
    if (after.number("databases") > 0
        && before.facts().keyspace().keys().keySet().stream()
            .anyMatch(number -> number >= after.number("databases"))) {
      return Optional.of("it lacks a database that has keys");
    }
    return Optional.empty();
  }

  /** 0 if the node evicts no keys, 1 if only those with an expiry time, and 2 if any. */
  private static int evictionReach(NodeSettings node) {
    String policy = node.number("maxmemory") == 0 ? "" : node.get("maxmemory-policy");
    return policy.startsWith("allkeys") ? 2 : policy.startsWith("volatile") ? 1 : 0;
  }

  private static boolean persists(NodeSettings node) {
    return node.get("appendonly").equals("yes") || !node.get("save").isEmpty();
  }

  private static List<String> modules(NodeSettings node) {
    return node.facts().server().modules().stream()
        .filter(name -> !name.equals(BUILT_IN_MODULE))
        .sorted()
        .toList();
  }
}
