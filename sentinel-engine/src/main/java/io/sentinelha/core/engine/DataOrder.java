package io.sentinelha.core.engine;

import java.util.OptionalLong;

/**
 * How one node's data relates to another's. {@link NodeData} has the facts that it rests on.
 *
 * <p>Replication IDs can prove that two nodes are related, but never that they are not: a server
 * that loads an append-only file gets a new ID. So there is no constant for unrelated data.
 */
public enum DataOrder {
  SAME,
  /** It has all of the other's data, and more. */
  AHEAD,
  /** It has only an earlier part of the other's history. */
  BEHIND,
  /** Each has continued their common history with writes of its own. */
  DIVERGED,
  /** It started empty, and has not received the other's keys since. */
  EMPTY,
  /** INFO does not show it. This never excludes a node. */
  UNKNOWN;

  public static DataOrder of(NodeData data, NodeData other) {
    OptionalLong progress = data.progressIn(other);
    if (progress.isEmpty()) {
      return isEmptyBeside(data, other, 0)
          ? EMPTY
          : isEmptyBeside(other, data, 0) ? AHEAD : UNKNOWN;
    }
    long common = Math.min(progress.getAsLong(), other.offset());
    if (data.offset() > common) {
      return other.offset() > common ? DIVERGED : AHEAD;
    }
    return other.offset() > common ? BEHIND : SAME;
  }

  /** Whether the other has data that this one provably lacks, and this one nothing in return. */
  public boolean isLess() {
    return this == BEHIND || this == EMPTY;
  }

  /**
   * Whether a node started empty and has not received the other's keys. This is the engine's only
   * test by key count. Counts alone prove nothing, since keys expire and are deleted. They confirm
   * an empty start, which INFO cannot tell from the start on an append-only file with an empty
   * base.
   *
   * @param unseenChanges made before the node was first seen; each may have deleted a key
   */
  public static boolean isEmptyBeside(NodeData data, NodeData other, long unseenChanges) {
    if (!data.startedEmpty() || data.keys().isEmpty()) {
      return false;
    }
    boolean mayHaveExpiredUncounted =
        data.stats().load() == KeyStats.Load.UNKNOWN && !data.wasEmptied();
    long expected =
        other.keys().orElse(0) - (mayHaveExpiredUncounted ? other.stats().expiring() : 0);
    long explained = Math.max(unseenChanges, data.keys().getAsLong() + data.stats().dropped());
    return 2 * explained < expected && data.progressIn(other).isEmpty();
  }
}
