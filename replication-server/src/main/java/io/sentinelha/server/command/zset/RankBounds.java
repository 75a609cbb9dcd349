package io.sentinelha.server.command.zset;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.FloatParser;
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

  /** A range of scores with inclusive or exclusive ends, as in ZRANGEBYSCORE. */
  static RankBounds scores(Args args, int minAt, int maxAt) {
    double min = score(args, minAt);
    double max = score(args, maxAt);
    boolean withoutMin = firstByte(args, minAt) == '(';
    boolean withoutMax = firstByte(args, maxAt) == '(';
    return zset -> new RankRange(zset.below(min, withoutMin), zset.below(max, !withoutMax));
  }

  /**
   * A lexicographic range, as in ZRANGEBYLEX. It refers to the request's buffer without copying.
   */
  static RankBounds members(Args args, int minAt, int maxAt) {
    Slice min = memberBound(args, minAt);
    Slice max = memberBound(args, maxAt);
    return zset -> {
      long from = rank(zset, 0, min, '(');
      return new RankRange(from, from == zset.size() ? from : rank(zset, from, max, '['));
    };
  }

  private static int firstByte(Args args, int index) {
    return args.length(index) == 0 ? 0 : args.buffer()[args.start(index)];
  }

  private static double score(Args args, int index) {
    int skip = firstByte(args, index) == '(' ? 1 : 0;
    double score =
        FloatParser.lenient(args.buffer(), args.start(index) + skip, args.length(index) - skip);
    if (Double.isNaN(score)) {
      throw CommandError.of("ERR min or max is not a float");
    }
    return score;
  }

  private static Slice memberBound(Args args, int index) {
    int first = firstByte(args, index);
    boolean isInfinite = (first == '-' || first == '+') && args.length(index) == 1;
    if (!isInfinite && first != '[' && first != '(') {
      throw CommandError.of("ERR min or max not valid string range item");
    }
    return args.slice(index);
  }

  /** The rank of a bound, which lies after an equal member if its prefix is {@code afterEqual}. */
  private static long rank(ZsetValue zset, long from, Slice bound, char afterEqual) {
    byte prefix = bound.array()[bound.start()];
    Slice member = new Slice(bound.array(), bound.start() + 1, bound.length() - 1);
    return switch (prefix) {
      case '-' -> 0;
      case '+' -> zset.size();
      default -> from + zset.belowText(from, member, prefix == afterEqual);
    };
  }
}
