package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.ZsetValue;

/** Implements ZRANGE and its older forms, ZRANGESTORE, ZCOUNT and ZLEXCOUNT. */
final class ZsetRanges {

  private enum By {
    OPEN,
    RANK,
    SCORE,
    LEX
  }

  private enum Direction {
    OPEN,
    UP,
    DOWN
  }

  private static final class Request {
    private final Args args;
    private final int source;
    private final RankBounds bounds;
    private By by;
    private Direction direction;
    private boolean withScores;
    private long offset;
    private long limit = -1;

    Request(Args args, int source, By by, Direction direction) {
      this.args = args;
      this.source = source;
      this.by = by;
      this.direction = direction;
      parseOptions();
      this.bounds = parseBounds();
    }

    private void parseOptions() {
      for (int i = source + 3; i < args.count(); i++) {
        if (!isStoring() && args.is(i, "WITHSCORES")) {
          withScores = true;
        } else if (args.is(i, "LIMIT") && i + 2 < args.count()) {
          offset = args.number(i + 1);
          limit = args.number(i + 2);
          i += 2;
        } else if (direction == Direction.OPEN && args.is(i, "REV")) {
          direction = Direction.DOWN;
        } else if (by == By.OPEN && args.is(i, "BYLEX")) {
          by = By.LEX;
        } else if (by == By.OPEN && args.is(i, "BYSCORE")) {
          by = By.SCORE;
        } else {
          throw CommandError.SYNTAX;
        }
      }
      by = by == By.OPEN ? By.RANK : by;
      if (limit != -1 && by == By.RANK) {
        throw CommandError.of(
            "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
      }
      if (withScores && by == By.LEX) {
        throw CommandError.of(
            "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
      }
    }

    private boolean isStoring() {
      return source == 2;
    }

    private boolean isDown() {
      return direction == Direction.DOWN;
    }

    private RankBounds parseBounds() {
      int min = source + (isDown() ? 2 : 1);
      int max = source + (isDown() ? 1 : 2);
      return switch (by) {
        case SCORE -> RankBounds.scores(args, min, max);
        case LEX -> RankBounds.members(args, min, max);
        default -> RankBounds.ranks(args.number(source + 1), args.number(source + 2));
      };
    }

    private RankRange range(ZsetValue zset) {
      RankRange range = bounds.in(zset);
      if (by == By.RANK) {
        return isDown() ? range.reversed(zset.size()) : range;
      }
      return range.limited(isDown(), offset, limit);
    }
  }

  void register(DataCommandRegistry registry) {
    registry
        .on("zrange", call -> write(call, By.OPEN, Direction.OPEN))
        .on("zrevrange", call -> write(call, By.RANK, Direction.DOWN))
        .on("zrangebyscore", call -> write(call, By.SCORE, Direction.UP))
        .on("zrevrangebyscore", call -> write(call, By.SCORE, Direction.DOWN))
        .on("zrangebylex", call -> write(call, By.LEX, Direction.UP))
        .on("zrevrangebylex", call -> write(call, By.LEX, Direction.DOWN))
        .on("zrangestore", ZsetRanges::store)
        .on("zcount", call -> count(call, RankBounds.scores(call.args(), 2, 3)))
        .on("zlexcount", call -> count(call, RankBounds.members(call.args(), 2, 3)));
  }

  private static void write(DataCall call, By by, Direction direction) {
    Request request = new Request(call.args(), 1, by, direction);
    ZsetValue zset = call.read(1, ZsetValue.class);
    if (zset == null) {
      call.reply().array(0);
      return;
    }
    RankRange range = request.range(zset);
    write(call.reply(), cursor(zset, range, request.isDown()), range.count(), request.withScores);
  }

  private static ZsetValue.Cursor cursor(ZsetValue zset, RankRange range, boolean down) {
    boolean none = range.count() == 0;
    return zset.cursor(none ? 0 : down ? range.to() - 1 : range.from(), down);
  }

  /** Writes an array of members and optionally their scores, as nested pairs in RESP3. */
  static void write(ReplyBuffer reply, ZsetValue.Cursor cursor, long count, boolean withScores) {
    reply.array(withScores && !reply.isResp3() ? 2 * count : count);
    for (long left = count; left > 0 && cursor.next(); left--) {
      if (withScores && reply.isResp3()) {
        reply.array(2);
      }
      CollectionCommandSupport.writeElement(reply, cursor.member());
      if (withScores) {
        reply.dbl(cursor.score());
      }
    }
  }

  private static void store(DataCall call) {
    Request request = new Request(call.args(), 2, By.OPEN, Direction.OPEN);
    ZsetValue zset = call.read(2, ZsetValue.class);
    ZsetValue result = new ZsetValue(call.engine().encodingLimits());
    if (zset != null) {
      RankRange range = request.range(zset);
      ZsetValue.Cursor cursor = cursor(zset, range, request.isDown());
      for (long left = range.count(); left > 0 && cursor.next(); left--) {
        ElementView member = cursor.member();
        result.put(cursor.score(), member.array(), member.start(), member.length());
      }
    }
    CollectionCommandSupport.store(call, 1, result, ZSET, "zrangestore", 1);
  }

  private static void count(DataCall call, RankBounds bounds) {
    ZsetValue zset = call.read(1, ZsetValue.class);
    call.reply().integer(zset == null ? 0 : bounds.in(zset).count());
  }
}
