package io.sentinelha.server.command.zset;

/** A half-open range of ranks in a sorted set. It is empty if {@code to} is below {@code from}. */
record RankRange(long from, long to) {

  RankRange {
    to = Math.max(from, to);
  }

  long count() {
    return to - from;
  }

  /** The same range with ranks counted from the highest score. */
  RankRange reversed(long size) {
    return new RankRange(size - to, size - from);
  }

  /**
   * Applies LIMIT.
   *
   * @param reversed whether to count from the end
   * @param offset a negative offset gives an empty range
   * @param most the count; negative for all
   */
  RankRange limited(boolean reversed, long offset, long most) {
    if (offset < 0 || offset >= count()) {
      return new RankRange(from, from);
    }
    long left = count() - offset;
    long kept = most < 0 ? left : Math.min(left, most);
    return reversed
        ? new RankRange(to - offset - kept, to - offset)
        : new RankRange(from + offset, from + offset + kept);
  }
}
