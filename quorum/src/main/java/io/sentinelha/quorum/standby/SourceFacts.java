package io.sentinelha.quorum.standby;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a link has found out about its source, for the checks of the commands.
 *
 * @param sentinels as configured; empty for a lone server
 * @param name the master's name at those
 * @param address of the master; empty while it is unknown
 * @param problem why the source cannot be followed; empty if it can
 * @param server the master's product and version, such as {@code valkey 9.1.0}
 * @param dataBytes the memory that its data takes
 * @param modules their names, separated by commas
 * @param isStopped a switchover has stopped its writes
 * @param isReplica its master is a replica, as the head of a standby is
 * @param roleEpoch that of the own group's role, as the proxy knew it when the survey began
 */
public record SourceFacts(
    String sentinels,
    String name,
    String address,
    String problem,
    String runId,
    String server,
    long dataBytes,
    long keys,
    String modules,
    boolean isStopped,
    boolean isReplica,
    long roleEpoch) {

  /** Two links with the same Sentinels see different masters only during a failover. */
  public boolean isOtherThan(SourceFacts other) {
    boolean hasSameSentinels =
        !sentinels.isEmpty() && sentinels.equals(other.sentinels) && name.equals(other.name);
    return !hasSameSentinels && !runId.equals(other.runId);
  }

  /** The source as the proxy is configured with it: each {@code NAME@SENTINEL}, or the server. */
  public String identity() {
    return sentinels.isEmpty()
        ? address
        : Arrays.stream(sentinels.split("[, ]+", -1))
            .map(sentinel -> (name + "@" + sentinel).replaceAll("[^!-~]|,", "?"))
            .collect(Collectors.joining(","));
  }

  /** Whether another proxy's {@link #identity} names this server, or one of these Sentinels. */
  public boolean hasIdentity(String other) {
    return Arrays.stream(identity().split(",", -1))
        .anyMatch(List.of(other.split(",", -1))::contains);
  }

  /** The same facts with this problem, unless they have one. */
  public SourceFacts orProblem(String other) {
    return new SourceFacts(
        sentinels,
        name,
        address,
        problem.isEmpty() ? other : problem,
        runId,
        server,
        dataBytes,
        keys,
        modules,
        isStopped,
        isReplica,
        roleEpoch);
  }

  Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("source-sentinels", sentinels);
    fields.put("source-name", name);
    fields.put("source-address", address);
    fields.put("source-problem", problem);
    fields.put("source-run-id", runId);
    fields.put("source-server", server);
    fields.put("source-data-bytes", Long.toString(dataBytes));
    fields.put("source-keys", Long.toString(keys));
    fields.put("source-modules", modules);
    fields.put("source-stopped", isStopped ? "1" : "0");
    fields.put("source-replica", isReplica ? "1" : "0");
    fields.put("source-surveyed-in-epoch", Long.toString(roleEpoch));
    return fields;
  }

  static SourceFacts of(Map<String, String> fields) {
    return new SourceFacts(
        fields.getOrDefault("source-sentinels", ""),
        fields.getOrDefault("source-name", ""),
        fields.getOrDefault("source-address", ""),
        fields.getOrDefault("source-problem", ""),
        fields.getOrDefault("source-run-id", ""),
        fields.getOrDefault("source-server", ""),
        number(fields, "source-data-bytes"),
        number(fields, "source-keys"),
        fields.getOrDefault("source-modules", ""),
        number(fields, "source-stopped") == 1,
        number(fields, "source-replica") == 1,
        number(fields, "source-surveyed-in-epoch"));
  }

  static long number(Map<String, String> fields, String name) {
    String text = fields.getOrDefault(name, "");
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
  }
}
