package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.snapshot.SnapshotReceiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a supervisor tells a link besides the role.
 *
 * @param databases how many every data node has; {@link Long#MAX_VALUE} if unknown
 * @param followed the {@link SourceFacts#identity} of the source from which the head last
 *     replicated in this role; empty if unknown
 * @param nodes the running data nodes whose INFO it has; absent if the group has no standby-link
 */
public record LinkBriefing(
    CopyRecord copy, long databases, String followed, Optional<List<SnapshotReceiver>> nodes) {

  public static final LinkBriefing NONE =
      new LinkBriefing(CopyRecord.NONE, Long.MAX_VALUE, "", Optional.empty());

  public Map<String, String> fields() {
    return Map.of(
        "copy",
        copy.toString(),
        "databases",
        databases == Long.MAX_VALUE ? "" : Long.toString(databases),
        "followed-source",
        followed,
        "nodes",
        SnapshotReceiver.format(nodes.orElse(List.of())));
  }

  /** The inverse of {@link #fields}. */
  public static LinkBriefing of(Map<String, String> fields) {
    long databases = SourceFacts.number(fields, "databases");
    return new LinkBriefing(
        CopyRecord.parse(fields.getOrDefault("copy", "")).orElse(CopyRecord.NONE),
        databases > 0 ? databases : Long.MAX_VALUE,
        fields.getOrDefault("followed-source", ""),
        Optional.ofNullable(fields.get("nodes")).map(SnapshotReceiver::parse));
  }
}
