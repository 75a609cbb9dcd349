package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.Lineage;
import io.sentinelha.quorum.standby.StandbyMarks;
import io.sentinelha.quorum.standby.StandbyMemory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the engine knows about a group with a link, beyond the released {@link StandbyView}.
 *
 * @param reports all names and values in each link's last report, by the proxy's id
 * @param followedSource see {@code LinkBriefing.followed}
 */
public record StandbyDetails(
    StandbyMemory memory,
    Map<String, Map<String, String>> reports,
    String followedSource,
    PromotionRisk promotion,
    PromotedData promoted) {

  public static final StandbyDetails NONE =
      new StandbyDetails(
          StandbyMemory.NONE, Map.of(), "", PromotionRisk.NONE, PromotedData.UNKNOWN);

  /** The report of the link that speaks for the group; empty without one. */
  public Map<String, String> report(StandbyView standby) {
    return standby.links().stream()
        .filter(link -> standby.link().equals(Optional.of(link.status())))
        .findFirst()
        .map(link -> reports.getOrDefault(link.proxyId(), link.status().fields()))
        .orElse(Map.of());
  }

  /** The fields of SENTINEL MASTER for the other site's link. */
  public Map<String, String> published(StandbyView standby) {
    Map<String, String> fields = new LinkedHashMap<>();
    long generation = new Generations(memory.generations(), standby.record().chosen()).own();
    fields.put(Generations.PUBLISHED, Long.toString(generation));
    fields.put(Lineage.PUBLISHED, StandbyMarks.format(memory.lineage()));
    return fields;
  }
}
