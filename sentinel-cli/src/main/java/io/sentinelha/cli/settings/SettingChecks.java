package io.sentinelha.cli.settings;

import io.sentinelha.core.status.nodeconfig.SettingDrift;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Judges a new value for a setting of all data nodes. */
final class SettingChecks {

  private static final Set<String> LOGINS =
      Set.of("requirepass", "masterauth", "masteruser", "primaryauth", "primaryuser");

  private static final Pattern IDENTITY =
      Pattern.compile(
          "(tls-)?port|bind(-source-addr)?|(replica|slave)-announce-(ip|port)|availability-zone");

  /** The supervisors and replicas would have to change at the same moment. */
  private static final Pattern HANDSHAKE =
      Pattern.compile("tls-(replication|auth-clients(-user)?|protocols|ciphers.*|ca-cert-.*)");

  private static final Pattern MEMORY = Pattern.compile("(\\d{1,15})([kmg]?)(b?)");

  private SettingChecks() {}

  static boolean isSecret(String name) {
    return name.matches("requirepass|(master|primary)auth|.*-pass(word)?");
  }

  /** Says why the change would break the group. */
  static Optional<String> obstacle(
      String name, String value, List<NodeState> nodes, boolean isGuarded) {
    String canonical = name.replace("slave", "replica");
    if (canonical.startsWith("min-replicas-")
        && nodes.stream().anyMatch(node -> node.settings().isStopped())) {
      return Optional.of(
          name + " keeps this source stopped after a switchover; see 'sentinel status'");
    }
    if (isGuarded && SettingDrift.OF_WRITE_SAFETY.contains(canonical)) {
      return Optional.of(
          "the supervisors manage " + name + " for write-safety; use 'sentinel set'");
    }
    if (LOGINS.contains(name)) {
      return Optional.of(
          name + " could lock out the supervisors or the replicas; use 'sentinel change-password'");
    }
    if (nodes.stream().allMatch(node -> node.setting(name).equalsIgnoreCase(value))) {
      return Optional.empty();
    }
    if (IDENTITY.matcher(name).matches()) {
      return Optional.of(name + " describes one node, and its peers depend on it");
    }
    if (name.equals("dir")) {
      return Optional.of(
          "dir holds one node's data files; stop that node, move them, and edit its file");
    }
    if (HANDSHAKE.matcher(name).matches() && !(name + " " + value).equals("tls-auth-clients no")) {
      return Optional.of(name + " could lock out the supervisors or the replicas");
    }
    return limit(canonical, value.toLowerCase(Locale.ROOT), nodes);
  }

  /** Says why a lossless group could lose acknowledged writes after the change. */
  static Optional<String> endOfLossless(String name, String value, List<NodeState> nodes) {
    boolean endsTerms =
        name.equals("sync-requires-term")
            && value.equalsIgnoreCase("no")
            && nodes.stream().anyMatch(node -> node.setting(name).equals("yes"));
    return endsTerms
        ? Optional.of(
            "without "
                + name
                + ", a server that lost its data could confirm writes in this lossless group. First"
                + " lower write-safety with 'sentinel set'")
        : Optional.empty();
  }

  /** Says why a node of a lossless group would no longer have every confirmed write on disk. */
  static Optional<String> endOfSyncedWrites(NodeState node, String name, String value) {
    boolean ends =
        node.setting("appendonly").equals("yes")
            && node.setting("appendfsync").equals("always")
            && name.matches("appendfsync|no-appendfsync-on-rewrite")
            && isLessDurable(name, node.setting(name), normalized(name, value));
    return ends
        ? Optional.of(
            "this lets a power cut of several machines lose acknowledged writes of this lossless group")
        : Optional.empty();
  }

  private static Optional<String> limit(String name, String value, List<NodeState> nodes) {
    long number = value.matches("\\d{1,15}") ? Long.parseLong(value) : -1;
    long replicas = nodes.get(0).connection().info().replication().replicas();
    return switch (name) {
      case "replica-priority" ->
          number == 0
              ? Optional.of("with priority 0 everywhere, no replica could be promoted")
              : Optional.empty();
      case "min-replicas-to-write", "sync-replicas" ->
          number > replicas
              ? Optional.of("the master has " + replicas + " replicas, so every write would fail")
              : Optional.empty();
      case "maxclients" ->
          nodes.stream()
              .filter(node -> number >= 0 && number <= connections(node))
              .findFirst()
              .map(node ->
                  "%s has %d connections, so a supervisor or replica could not reconnect"
                      .formatted(node.address(), connections(node)));
      case "repl-timeout", "repl-ping-replica-period" ->
          nodes.stream()
              .filter(node ->
                  number >= 0 && timesOut(node.settingsWith(Map.of(name, value)).settings()))
              .findFirst()
              .map(node ->
                  "repl-timeout must exceed repl-ping-replica-period, or replicas of an idle master disconnect");
      case "appendonly" ->
          value.equals("yes")
              ? nodes.stream().flatMap(node -> AofReplayCheck.ofNewFile(node).stream()).findFirst()
              : Optional.empty();
      case "protected-mode" ->
          nodes.stream()
              .filter(node -> value.equals("yes") && !node.user("default").needsPassword())
              .findFirst()
              .map(node -> node.address() + " has no password, so it would refuse other machines");
      default -> Optional.empty();
    };
  }

  private static boolean timesOut(Map<String, String> settings) {
    return Long.parseLong(settings.getOrDefault("repl-timeout", "60"))
        <= Long.parseLong(settings.getOrDefault("repl-ping-replica-period", "10"));
  }

  private static long connections(NodeState node) {
    return node.connection().info().clients().connected()
        + node.connection().info().replication().replicas();
  }

  /** Says why a node would lose data with these settings. */
  static Optional<String> dataLoss(NodeState node, Map<String, String> changes) {
    if ("no".equalsIgnoreCase(changes.get("appendonly"))
        && node.setting("appendonly").equals("yes")) {
      return Optional.of("this turns the append-only file off on " + node.address());
    }
    boolean evictsAlone =
        "no".equals(changes.get("replica-ignore-maxmemory"))
            || "no".equals(changes.get("slave-ignore-maxmemory"));
    if (evictsAlone
        && node.setting("replica-ignore-maxmemory").equals("yes")
        && !node.setting("maxmemory").equals("0")) {
      return Optional.of("this lets " + node.address() + " evict keys that its master still has");
    }
    for (String signal : List.of("shutdown-on-sigterm", "shutdown-on-sigint")) {
      if (changes.getOrDefault(signal, "").contains("nosave")
          && !node.setting(signal).contains("nosave")
          && !node.setting("save").isEmpty()) {
        return Optional.of("this lets " + node.address() + " stop without a last snapshot");
      }
    }
    return SettingDrift.dataLoss(node.settings(), node.settingsWith(changes))
        .map(loss -> "this endangers the data on " + node.address() + ": " + loss);
  }

  /** Whether a crash would lose more writes with the second value. */
  static boolean isLessDurable(String name, String before, String after) {
    List<String> syncs = List.of("no", "everysec", "always");
    return switch (name) {
      case "appendfsync" -> syncs.indexOf(after) < syncs.indexOf(before);
      case "no-appendfsync-on-rewrite" -> before.equals("no") && after.equals("yes");
      case "save" -> after.isEmpty();
      case "min-replicas-to-write", "sync-replicas" ->
          Long.parseLong(after) < Long.parseLong(before);
      default -> false;
    };
  }

  /** The value as CONFIG GET would print it, where {@link #dataLoss} depends on that. */
  static String normalized(String name, String value) {
    Matcher memory = MEMORY.matcher(value.toLowerCase(Locale.ROOT));
    if (!name.equals("maxmemory") || !memory.matches()) {
      return value.toLowerCase(Locale.ROOT);
    }
    int exponent = memory.group(2).isEmpty() ? 0 : 1 + "kmg".indexOf(memory.group(2));
    double unit = Math.pow(memory.group(3).isEmpty() ? 1000 : 1024, exponent);
    return Long.toString((long) (Long.parseLong(memory.group(1)) * unit));
  }
}
