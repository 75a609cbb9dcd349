package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Doubles;
import io.sentinelha.server.command.base.ElementScan;
import io.sentinelha.server.command.base.Elements;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.store.collection.ZsetValue;
import org.jspecify.annotations.Nullable;

/** Implements ZREM, ZSCORE, ZRANK and ZSCAN, and registers the other sorted set commands. */
public final class ZsetCommands implements CommandFamily {
  @Override
  public void register(Registry registry) {
    registry
        .table(ZsetCommands.class, "zsets.txt")
        .on("zrem", ZsetCommands::remove)
        .on("zcard", call -> Elements.replySize(call, ZsetValue.class))
        .on("zscore", ZsetCommands::score)
        .on("zmscore", ZsetCommands::scores)
        .on("zrank", call -> rank(call, false))
        .on("zrevrank", call -> rank(call, true))
        .on("zscan", ZsetCommands::scan)
        .on("zrandmember", new ZsetPicks()::pick);
    new ZsetAdd().register(registry);
    new ZsetRanges().register(registry);
    new ZsetRangeChanges().register(registry);
    new ZsetPops().register(registry);
    new ZsetAlgebra().register(registry);
  }

  private static void remove(Call call) {
    Args args = call.args();
    ZsetValue zset = call.write(1, ZsetValue.class);
    int removed = 0;
    for (int i = 2; zset != null && i < args.count() && zset.size() > 0; i++) {
      removed += zset.remove(args.buffer(), args.start(i), args.length(i)) ? 1 : 0;
    }
    if (zset != null && removed > 0) {
      call.changed(1, ZSET, "zrem", removed);
      Elements.removeIfEmpty(call, 1, zset);
    }
    call.reply().integer(removed);
  }

  private static void score(Call call) {
    tellScore(call, call.read(1, ZsetValue.class), 2);
  }

  private static void tellScore(Call call, @Nullable ZsetValue zset, int member) {
    Args args = call.args();
    double score =
        zset == null
            ? Double.NaN
            : zset.score(args.buffer(), args.start(member), args.length(member));
    if (Double.isNaN(score)) {
      call.reply().nil();
    } else {
      call.reply().dbl(score);
    }
  }

  private static void scores(Call call) {
    ZsetValue zset = call.read(1, ZsetValue.class);
    int count = call.args().count();
    call.reply().array(count - 2L);
    for (int i = 2; i < count; i++) {
      tellScore(call, zset, i);
    }
  }

  private static void rank(Call call, boolean reversed) {
    Args args = call.args();
    ZsetValue zset = call.read(1, ZsetValue.class);
    long rank = zset == null ? -1 : zset.rank(args.buffer(), args.start(2), args.length(2));
    if (zset == null || rank < 0) {
      call.reply().nil();
    } else {
      call.reply().integer(reversed ? zset.size() - 1 - rank : rank);
    }
  }

  private static void scan(Call call) {
    ElementScan.run(
        call,
        ZsetValue.class,
        (scan, zset, cursor, most) ->
            zset.scan(
                cursor,
                most,
                (member, score) -> {
                  if (scan.wants(member)) {
                    scan.add(member);
                    scan.add(text(zset, score).getBytes(ISO_8859_1));
                  }
                }));
  }

  /** Formats a score as Redis stores it: in a listpack, integers have no exponent. */
  private static String text(ZsetValue zset, double score) {
    boolean whole =
        zset.encoding().equals("listpack")
            && Math.abs(score) <= Long.MAX_VALUE / 2.0
            && score == Math.rint(score);
    return whole ? Long.toString((long) score) : Doubles.format(score);
  }
}
