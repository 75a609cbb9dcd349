package io.sentinelha.server.command.zset;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.collection.ZsetValue;

/** A lexicographic range, as in ZRANGEBYLEX. It refers to the request's buffer without copying. */
record LexBounds(Bound min, Bound max) implements RankBounds {

  private enum Kind {
    LEAST,
    MOST,
    WITH,
    WITHOUT
  }

  private record Bound(Kind kind, Slice text) {

    static Bound parse(Args args, int index) {
      Slice all = args.slice(index);
      int first = all.length() == 0 ? 0 : all.array()[all.start()];
      if ((first == '-' || first == '+') && all.length() == 1) {
        return new Bound(first == '-' ? Kind.LEAST : Kind.MOST, all);
      }
      if (first != '[' && first != '(') {
        throw CommandError.of("ERR min or max not valid string range item");
      }
      Slice text = new Slice(all.array(), all.start() + 1, all.length() - 1);
      return new Bound(first == '[' ? Kind.WITH : Kind.WITHOUT, text);
    }
  }

  static LexBounds parse(Args args, int min, int max) {
    return new LexBounds(Bound.parse(args, min), Bound.parse(args, max));
  }

  @Override
  public RankRange in(ZsetValue zset) {
    long size = zset.size();
    long from =
        switch (min.kind()) {
          case LEAST -> 0;
          case MOST -> size;
          default -> zset.belowText(0, min.text(), min.kind() == Kind.WITHOUT);
        };
    if (from == size) {
      return new RankRange(from, from);
    }
    long to =
        switch (max.kind()) {
          case LEAST -> 0;
          case MOST -> size;
          default -> from + zset.belowText(from, max.text(), max.kind() == Kind.WITH);
        };
    return new RankRange(from, to);
  }
}
