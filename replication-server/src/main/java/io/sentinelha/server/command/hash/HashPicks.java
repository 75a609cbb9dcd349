package io.sentinelha.server.command.hash;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Reply;
import io.sentinelha.server.command.base.Arguments;
import io.sentinelha.server.command.base.Elements;
import io.sentinelha.server.command.base.Picks;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.Text;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Implements HRANDFIELD. */
final class HashPicks {
  void pick(Call call) {
    Args args = call.args();
    if (args.count() == 2) {
      HashValue hash = call.read(1, HashValue.class);
      if (hash == null) {
        call.reply().nil();
      } else {
        Text name = new Text();
        hash.random(call.engine().random(), name, new Text());
        Elements.tell(call.reply(), name);
      }
      return;
    }
    long count = Arguments.count(args, 2);
    boolean withValues = Picks.withOption(args, "WITHVALUES", count);
    HashValue hash = call.read(1, HashValue.class);
    if (hash == null || count == 0) {
      call.reply().array(0);
      return;
    }
    Picks.requireFewEnough(count);
    Reply reply = call.reply();
    long size = count < 0 ? -count : Math.min(count, hash.size());
    reply.array(withValues && !reply.isResp3() ? 2 * size : size);
    RandomGenerator random = call.engine().random();
    if (count > 0 && !Picks.isFew(hash.size(), count)) {
      Picks picks = new Picks(random, hash.size(), count);
      for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
        if (picks.takesNext()) {
          tell(reply, cursor.name(), cursor.value(), withValues);
        }
      }
      return;
    }
    Text name = new Text();
    Text value = new Text();
    Set<Bytes> taken = new HashSet<>();
    for (long left = size; left > 0 && (count > 0 || !call.client().isClosing()); ) {
      hash.random(random, name, value);
      if (count < 0 || taken.add(Bytes.of(name.toArray()))) {
        tell(reply, name, value, withValues);
        left--;
      }
    }
  }

  private static void tell(Reply reply, Text name, Text value, boolean withValues) {
    if (withValues && reply.isResp3()) {
      reply.array(2);
    }
    Elements.tell(reply, name);
    if (withValues) {
      Elements.tell(reply, value);
    }
  }
}
