package io.sentinelha.quorum.standby;

import java.util.Map;

/**
 * What a supervisor tells a link besides the role. Release 1.3.0 sends none of it.
 *
 * @param databases how many every data node has; {@link Long#MAX_VALUE} if unknown
 * @param followed the {@link SourceFacts#identity} of the source from which the head last
 *     replicated in this role; empty if unknown
 */
public record LinkBriefing(CopyRecord copy, long databases, String followed) {

  public static final LinkBriefing NONE = new LinkBriefing(CopyRecord.NONE, Long.MAX_VALUE, "");

  public Map<String, String> fields() {
    return Map.of(
        "copy",
        copy.toString(),
        "databases",
        databases == Long.MAX_VALUE ? "" : Long.toString(databases),
        "followed-source",
        followed);
  }

  /** The inverse of {@link #fields}. */
  public static LinkBriefing of(Map<String, String> fields) {
    long databases = SourceFacts.number(fields, "databases");
    return new LinkBriefing(
        CopyRecord.parse(fields.getOrDefault("copy", "")).orElse(CopyRecord.NONE),
        databases > 0 ? databases : Long.MAX_VALUE,
        fields.getOrDefault("followed-source", ""));
  }
}
