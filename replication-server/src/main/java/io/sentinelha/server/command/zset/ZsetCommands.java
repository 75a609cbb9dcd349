package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ElementScan;
import io.sentinelha.server.command.base.RandomSample;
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
        .on("zscan", call -> ElementScan.run(call, ZsetValue.class))
        .on("zrandmember", call -> RandomSample.reply(call, "WITHSCORES", ZsetCommands::sample));
    new ZsetAdd().register(registry);
    new ZsetRanges().register(registry);
    new ZsetRangeRemoval().register(registry);
    new ZsetPops().register(registry);
    new ZsetAlgebra().register(registry);
  }

  private static void remove(DataCall call) {
    CollectionCommandSupport.removeElements(
        call, call.write(1, ZsetValue.class), ZsetValue::remove, ZSET);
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

  /** The sorted set of ZRANDMEMBER; null if the key does not exist. */
  private static @Nullable RandomSample sample(DataCall call) {
    ZsetValue zset = call.read(1, ZsetValue.class);
    if (zset == null) {
      return null;
    }
    ZsetValue.Cursor all = zset.cursor(0, false);
    return new RandomSample(
        zset.size(),
        () -> next(all),
        random -> next(zset.cursor(random.nextLong(zset.size()), false)));
  }

  private static RandomSample.Element next(ZsetValue.Cursor cursor) {
    cursor.next();
    return new RandomSample.Element(cursor.member(), reply -> reply.dbl(cursor.score()));
  }
}
