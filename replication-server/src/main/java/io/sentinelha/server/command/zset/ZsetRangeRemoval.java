package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.List;

/** Implements ZREMRANGEBYRANK, ZREMRANGEBYSCORE and ZREMRANGEBYLEX. */
final class ZsetRangeRemoval {
  private static final int BATCH_BYTES = 16 << 10;

  void register(DataCommandRegistry registry) {
    registry
        .on("zremrangebyrank", call -> remove(call, ranks(call.args())))
        .on("zremrangebyscore", call -> remove(call, RankBounds.scores(call.args(), 2, 3)))
        .on("zremrangebylex", call -> remove(call, RankBounds.members(call.args(), 2, 3)));
  }

  private static RankBounds ranks(Args args) {
    return RankBounds.ranks(args.number(2), args.number(3));
  }

  private static void remove(DataCall call, RankBounds bounds) {
    ZsetValue zset = call.write(1, ZsetValue.class);
    if (zset == null) {
      call.reply().integer(0);
      return;
    }
    RankRange range = bounds.in(zset);
    for (long left = range.count(); left > 0; ) {
      for (byte[] member : someMembers(zset, range.from(), left)) {
        zset.remove(member, 0, member.length);
        left--;
      }
    }
    if (range.count() > 0) {
      call.changed(1, ZSET, call.command().name(), range.count());
      CollectionCommandSupport.removeIfEmpty(call, 1, zset);
    }
    call.reply().integer(range.count());
  }

  /** Copies a small batch of at least one member, so that deleting works when memory is full. */
  private static List<byte[]> someMembers(ZsetValue zset, long from, long most) {
    List<byte[]> members = new ArrayList<>();
    ZsetValue.Cursor cursor = zset.cursor(from, false);
    for (long bytes = 0; members.size() < most && bytes < BATCH_BYTES; ) {
      if (!cursor.next()) {
        throw new IllegalStateException("the sorted set has fewer members than its size");
      }
      members.add(cursor.member().toArray());
      bytes += 1L + cursor.member().length();
    }
    return members;
  }
}
