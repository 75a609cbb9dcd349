package io.sentinelha.server.command.zset;

import io.sentinelha.server.store.collection.ZsetValue;

/** A requested range of a sorted set (by rank, score or member) that can be resolved to ranks. */
@FunctionalInterface
interface RankBounds {

  RankRange in(ZsetValue zset);

  /** An inclusive range of ranks. Negative ranks count from the end. */
  static RankBounds ranks(long start, long stop) {
    return zset -> {
      long size = zset.size();
      long from = Math.max(0, start < 0 ? size + start : start);
      long to = Math.min(size - 1, stop < 0 ? size + stop : stop);
      return new RankRange(from, to + 1);
    };
  }
}
