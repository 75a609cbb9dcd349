package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import java.util.Map;
import java.util.Optional;

/**
 * What the engine knows about a group with a link, beyond the released {@link StandbyView}.
 *
 * @param reports all names and values in each link's last report, by the proxy's id
 * @param followedSource see {@code LinkBriefing.followed}
 */
public record StandbyDetails(
    Marks marks, Map<String, Map<String, String>> reports, String followedSource) {

  public static final StandbyDetails NONE = new StandbyDetails(Marks.NONE, Map.of(), "");

  /** The report of the link that speaks for the group; empty without one. */
  public Map<String, String> report(StandbyView standby) {
    return standby.links().stream()
        .filter(link -> standby.link().equals(Optional.of(link.status())))
        .findFirst()
        .map(link -> reports.getOrDefault(link.proxyId(), link.status().fields()))
        .orElse(Map.of());
  }
}
