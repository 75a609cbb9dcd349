package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The source as an operator was shown it by {@code follow --discard}. Only that data, or what has
 * become of it, may replace the standby's.
 *
 * @param givenIn the epoch of the group's role at that time. The consent holds for the next role
 * @param runId that of the source's master
 */
public record DiscardConsent(long givenIn, String runId, Position shown) {

  /** The field in which a link reports the position of the source's master. */
  public static final String REPORTED = "source-position";

  public DiscardConsent {
    if (!fits(givenIn, runId, shown)) {
      throw new IllegalArgumentException("not a position of a source: " + runId + " " + shown);
    }
  }

  private static boolean fits(long givenIn, String runId, Position shown) {
    return StandbyText.fits(givenIn)
        && (runId.isEmpty() || StandbyText.fits(runId))
        && StandbyText.fits(shown.history())
        && StandbyText.fits(shown.offset());
  }

  /** To the source in a link's report; empty if the report has no position. */
  public static Optional<DiscardConsent> to(Map<String, String> report, long roleEpoch) {
    String runId = SourceFacts.of(report).runId();
    return StandbyData.parse(report.getOrDefault(REPORTED, "")).stream()
        .flatMap(List::stream)
        .filter(shown -> fits(roleEpoch, runId, shown))
        .findFirst()
        .map(shown -> new DiscardConsent(roleEpoch, runId, shown));
  }

  /** What a link reports about the source's master. */
  public static Map<String, String> report(ReplicationPosition master) {
    return Map.of(REPORTED, master.id() + ":" + master.offset());
  }

  /** Whether a master with this state and run ID has the data that was shown. */
  boolean covers(ReplicationPosition master, String masterRunId, SourceLineage lineage) {
    // A master takes a new ID, and keeps no previous one, when its first replica attaches.
    boolean isRenamed = !runId.isEmpty() && runId.equals(masterRunId) && master.origin().isEmpty();
    return isRenamed
        || lineage.shares(master, shown.history()) >= shown.offset()
        || lineage.isHandedOver(master, shown.history());
  }
}
