package io.sentinelha.quorum.standby;

import java.util.Map;
import java.util.Optional;

/**
 * What a link reports besides its {@link LinkStatus}. Each text is empty if all is well.
 *
 * @param loginFailure why a new connection to a server or Sentinel of the source fails
 * @param fullSyncObstacle why no server of the source could send a true copy
 * @param repeatedSyncs why full syncs keep starting over
 * @param isWrongSource its source is not the one that the standby copies, so it forwards no client
 */
public record LinkHealth(
    CopyRecord copy,
    String loginFailure,
    String fullSyncObstacle,
    String repeatedSyncs,
    boolean isWrongSource) {

  public Map<String, String> fields() {
    return Map.of(
        "link-copy", copy.toString(),
        "link-login-failure", loginFailure,
        "link-full-sync-obstacle", fullSyncObstacle,
        "link-repeated-syncs", repeatedSyncs,
        "link-wrong-source", isWrongSource ? "1" : "0");
  }

  /** The inverse of {@link #fields}; empty if no link has reported. */
  public static Optional<LinkHealth> of(Map<String, String> fields) {
    return CopyRecord.parse(fields.getOrDefault("link-copy", ""))
        .map(copy ->
            new LinkHealth(
                copy,
                fields.getOrDefault("link-login-failure", ""),
                fields.getOrDefault("link-full-sync-obstacle", ""),
                fields.getOrDefault("link-repeated-syncs", ""),
                SourceFacts.number(fields, "link-wrong-source") == 1));
  }
}
