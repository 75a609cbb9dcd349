package io.sentinelha.quorum.standby;

import java.util.LinkedHashMap;
import java.util.Map;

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
