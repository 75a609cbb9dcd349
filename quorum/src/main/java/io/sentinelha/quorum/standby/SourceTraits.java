package io.sentinelha.quorum.standby;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a link has found out about its source's configuration, and what that means for a move.
 *
 * @param databases how many it has; without CONFIG, at least this many
 * @param syncRefusal the error with which all its servers answer PSYNC; empty if one allows it
 * @param configRefusal the error with which its master answers CONFIG GET; empty if it allows it
 * @param missingWrites write commands that it has renamed or disabled, separated by commas
 * @param bufferBytes its lowest output limit for a replica; 0 if it has none, or that is unknown
 * @param isOpen the link reaches it without a login and without TLS
 */
public record SourceTraits(
    long databases,
    String syncRefusal,
    String configRefusal,
    String missingWrites,
    long bufferBytes,
    boolean isOpen) {

  /** Whether no login has CONFIG, without which a switchover cannot stop the source. */
  public boolean lacksConfig() {
    return !configRefusal.isEmpty() && !configRefusal.startsWith("NOPERM");
  }

  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("source-databases", Long.toString(databases));
    fields.put("source-sync-refusal", syncRefusal);
    fields.put("source-config-refusal", configRefusal);
    fields.put("source-missing-writes", missingWrites);
    fields.put("source-buffer-bytes", Long.toString(bufferBytes));
    fields.put("source-open", isOpen ? "1" : "0");
    return fields;
  }

  /** The inverse of {@link #fields}; empty until a link has reported them. */
  public static Optional<SourceTraits> of(Map<String, String> fields) {
    return Optional.ofNullable(fields.get("source-open"))
        .map(open ->
            new SourceTraits(
                SourceFacts.number(fields, "source-databases"),
                fields.getOrDefault("source-sync-refusal", ""),
                fields.getOrDefault("source-config-refusal", ""),
                fields.getOrDefault("source-missing-writes", ""),
                SourceFacts.number(fields, "source-buffer-bytes"),
                open.equals("1")));
  }
}
