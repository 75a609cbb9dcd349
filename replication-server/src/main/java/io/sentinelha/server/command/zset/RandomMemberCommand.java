package io.sentinelha.server.command.zset;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.RandomSample;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.HashSet;
import java.util.Set;

/** Implements ZRANDMEMBER. */
final class RandomMemberCommand {
  void pick(DataCall call) {
    Args args = call.args();
    ReplyBuffer reply = call.reply();
    if (args.count() == 2) {
      ZsetValue zset = call.read(1, ZsetValue.class);
      if (zset == null) {
        reply.nil();
      } else {
        writeMember(call, zset, random(call, zset), false);
      }
      return;
    }
    long count = CommandArguments.count(args, 2);
    boolean withScores = RandomSample.withOption(args, "WITHSCORES", count);
    ZsetValue zset = call.read(1, ZsetValue.class);
    if (zset == null || count == 0) {
      reply.array(0);
      return;
    }
    RandomSample.checkRepeatLimit(count);
    long replySize = count < 0 ? -count : Math.min(count, zset.size());
    reply.array(withScores && !reply.isResp3() ? 2 * replySize : replySize);
    if (count < 0) {
      for (long i = 0; i < replySize && !call.client().isClosing(); i++) {
        writeMember(call, zset, random(call, zset), withScores);
      }
    } else if (RandomSample.isSmallSample(zset.size(), count)) {
      Set<Long> taken = new HashSet<>();
      while (taken.size() < count) {
        long rank = random(call, zset);
        if (taken.add(rank)) {
          writeMember(call, zset, rank, withScores);
        }
      }
    } else {
      RandomSample picks = new RandomSample(call.engine().random(), zset.size(), count);
      for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); ) {
        if (picks.takesNext()) {
          ZsetRanges.write(reply, cursor.member(), cursor.score(), withScores);
        }
      }
    }
  }

  private static long random(DataCall call, ZsetValue zset) {
    return call.engine().random().nextLong(zset.size());
  }

  private static void writeMember(DataCall call, ZsetValue zset, long rank, boolean withScores) {
    ZsetValue.Cursor cursor = zset.cursor(rank, false);
    if (cursor.next()) {
      ZsetRanges.write(call.reply(), cursor.member(), cursor.score(), withScores);
    }
  }
}
