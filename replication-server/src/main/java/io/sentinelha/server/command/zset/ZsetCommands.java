package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ElementScan;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ZsetValue;
import org.jspecify.annotations.Nullable;

/** Implements ZREM, ZSCORE, ZRANK and ZSCAN, and registers the other sorted set commands. */
public final class ZsetCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(ZsetCommands.class, "zsets.txt")
        .on("zrem", ZsetCommands::remove)
        .on("zcard", call -> CollectionCommandSupport.replySize(call, ZsetValue.class))
        .on("zscore", ZsetCommands::score)
        .on("zmscore", ZsetCommands::scores)
        .on("zrank", call -> rank(call, false))
        .on("zrevrank", call -> rank(call, true))
        .on("zscan", ZsetCommands::scan)
        .on("zrandmember", new RandomMemberCommand()::pick);
    new ZsetAdd().register(registry);
    new ZsetRanges().register(registry);
    new ZsetRangeRemoval().register(registry);
    new ZsetPops().register(registry);
    new ZsetAlgebra().register(registry);
  }

  private static void remove(DataCall call) {
    Args args = call.args();
    ZsetValue zset = call.write(1, ZsetValue.class);
    int removed = 0;
    for (int i = 2; zset != null && i < args.count() && zset.size() > 0; i++) {
      removed += zset.remove(args.buffer(), args.start(i), args.length(i)) ? 1 : 0;
    }
    if (zset != null && removed > 0) {
      call.changed(1, ZSET, "zrem", removed);
      CollectionCommandSupport.removeIfEmpty(call, 1, zset);
    }
    call.reply().integer(removed);
  }

  private static void score(DataCall call) {
    replyScore(call, call.read(1, ZsetValue.class), 2);
  }

  private static void replyScore(DataCall call, @Nullable ZsetValue zset, int member) {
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

  private static void scores(DataCall call) {
    ZsetValue zset = call.read(1, ZsetValue.class);
    int count = call.args().count();
    call.reply().array(count - 2L);
    for (int i = 2; i < count; i++) {
      replyScore(call, zset, i);
    }
  }

  private static void rank(DataCall call, boolean reversed) {
    Args args = call.args();
    if (args.count() > 4) {
      throw CommandArguments.wrongCount(call);
    }
    boolean withScore = args.count() == 4;
    if (withScore && !args.is(3, "WITHSCORE")) {
      throw CommandError.SYNTAX;
    }
    ZsetValue zset = call.read(1, ZsetValue.class);
    long rank = zset == null ? -1 : zset.rank(args.buffer(), args.start(2), args.length(2));
    if (zset == null || rank < 0) {
      if (withScore) {
        call.reply().nilArray();
      } else {
        call.reply().nil();
      }
      return;
    }
    long position = reversed ? zset.size() - 1 - rank : rank;
    if (withScore) {
      call.reply().array(2).integer(position);
      replyScore(call, zset, 2);
    } else {
      call.reply().integer(position);
    }
  }

  private static void scan(DataCall call) {
    ElementScan.run(
        call,
        ZsetValue.class,
        (scan, zset, cursor, most) ->
            zset.scan(
                cursor,
                most,
                (member, score) -> {
                  if (scan.matches(member)) {
                    scan.add(member);
                    if (scan.wantsValues()) {
                      scan.add(text(zset, score).getBytes(ISO_8859_1));
                    }
                  }
                }));
  }

  /** Formats a score as Redis stores it: in a listpack, integers have no exponent. */
  private static String text(ZsetValue zset, double score) {
    boolean whole =
        zset.encoding().equals("listpack")
            && Math.abs(score) <= Long.MAX_VALUE / 2.0
            && score == Math.rint(score);
    return whole ? Long.toString((long) score) : DoubleFormat.format(score);
  }
}
