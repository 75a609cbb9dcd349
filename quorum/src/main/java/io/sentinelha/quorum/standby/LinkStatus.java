package io.sentinelha.quorum.standby;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a proxy tells the supervisors about its link.
 *
 * @param reason why it does not stream; otherwise the address of the server that it uses
 * @param lagBytes how far the head is behind the source's master; -1 if unknown
 * @param lagMillis how long ago the source's master had no more than the head has; -1 if unknown
 * @param ports on which the link listens
 */
public record LinkStatus(
    State state,
    String reason,
    long lagBytes,
    long lagMillis,
    List<String> ports,
    SourceFacts source) {

  public LinkStatus {
    ports = List.copyOf(ports);
  }

  /** Of several proxies, the one whose state is listed last speaks for the group. */
  public enum State {
    /** No node has asked for a sync lately. */
    IDLE,
    WAITING,
    DIVERGED,
    SYNCING,
    STREAMING;

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** As names and values, for a command or a reply. */
  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("link-state", state.wireName());
    fields.put("link-reason", reason);
    fields.put("lag-bytes", Long.toString(lagBytes));
    fields.put("lag-ms", Long.toString(lagMillis));
    fields.put("link-ports", String.join(",", ports));
    fields.putAll(source.fields());
    return fields;
  }

  /** The inverse of {@link #fields}; empty without a known state. It ignores unknown fields. */
  public static Optional<LinkStatus> of(Map<String, String> fields) {
    return Arrays.stream(State.values())
        .filter(state -> state.wireName().equals(fields.get("link-state")))
        .findFirst()
        .map(state ->
            new LinkStatus(
                state,
                fields.getOrDefault("link-reason", ""),
                SourceFacts.number(fields, "lag-bytes"),
                SourceFacts.number(fields, "lag-ms"),
                List.of(fields.getOrDefault("link-ports", "").split(",", -1)),
                SourceFacts.of(fields)));
  }
}
