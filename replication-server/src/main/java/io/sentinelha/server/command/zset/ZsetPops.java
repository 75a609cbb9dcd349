package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.MultiKeyPops;
import io.sentinelha.server.command.base.MultiKeyPops.End;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.ZsetValue;

/** Implements ZPOPMIN, ZPOPMAX, ZMPOP and their blocking forms. */
final class ZsetPops {

  void register(DataCommandRegistry registry) {
    MultiKeyPops<ZsetValue> pops =
        new MultiKeyPops<>(
            ZsetValue.class,
            ValueType.ZSET,
            2,
            new End("MIN", "ZPOPMIN"),
            new End("MAX", "ZPOPMAX"),
            ZsetPops::take);
    registry
        .on("zpopmin", call -> pop(call, false))
        .on("zpopmax", call -> pop(call, true))
        .on("bzpopmin", call -> pops.popOneOrBlock(call, false))
        .on("bzpopmax", call -> pops.popOneOrBlock(call, true))
        .on("zmpop", pops::popSeveral)
        .on("bzmpop", pops::popSeveralOrBlock);
  }

  private static void pop(DataCall call, boolean max) {
    Args args = call.args();
    if (args.count() > 3) {
      throw CommandError.SYNTAX;
    }
    boolean several = args.count() == 3;
    long most = several ? CommandArguments.nonNegative(args, 2) : 1;
    ZsetValue zset = call.write(1, ZsetValue.class);
    if (zset == null || most == 0) {
      call.reply().array(0);
      return;
    }
    long count = Math.min(most, zset.size());
    boolean nested = several && call.reply().isResp3();
    call.reply().array(nested ? count : 2 * count);
    take(call, 1, zset, max, count, nested);
  }

  private static void take(
      DataCall call, int key, ZsetValue zset, boolean max, long count, boolean nested) {
    ReplyBuffer reply = call.reply();
    for (long i = 0; i < count; i++) {
      ZsetValue.Cursor cursor = zset.cursor(max ? zset.size() - 1 : 0, max);
      if (!cursor.next()) {
        throw new IllegalStateException("the sorted set has fewer members than its size");
      }
      byte[] member = cursor.member().toArray();
      if (nested) {
        reply.array(2);
      }
      reply.bulk(member).dbl(cursor.score());
      zset.remove(member, 0, member.length);
    }
    call.changed(key, ZSET, max ? "zpopmax" : "zpopmin", count);
    CollectionCommandSupport.removeIfEmpty(call, key, zset);
  }
}
