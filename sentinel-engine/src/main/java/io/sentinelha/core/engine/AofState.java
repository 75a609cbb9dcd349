package io.sentinelha.core.engine;

import java.util.OptionalLong;

/**
 * What INFO shows of the append-only file of a Redis or Valkey server.
 *
 * @param isRewriting whether a rewrite runs or is scheduled
 * @param syncMark the bytes that a replica has received from masters, less its offset. The stream
 *     raises both alike, but a full sync does not. Empty on a master, and before Redis 7
 */
public record AofState(Content content, boolean isRewriting, OptionalLong syncMark) {

  /** What a server that has not synced since its start has found on its disk. */
  public enum Content {
    NO_FILE,
    /** As after a rewrite, or after the second start on a new disk. */
    BASE_ONLY,
    WRITES
  }

  public static final AofState NONE = new AofState(Content.NO_FILE, false, OptionalLong.empty());
}
