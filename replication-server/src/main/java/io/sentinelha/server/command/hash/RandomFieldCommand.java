package io.sentinelha.server.command.hash;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.RandomSample;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Implements HRANDFIELD. */
final class RandomFieldCommand {
  void pick(DataCall call) {
    Args args = call.args();
    if (args.count() == 2) {
      HashValue hash = call.read(1, HashValue.class);
      if (hash == null) {
        call.reply().nil();
      } else {
        ElementView name = new ElementView();
        hash.random(call.engine().random(), name, new ElementView());
        CollectionCommandSupport.writeElement(call.reply(), name);
      }
      return;
    }
    long count = CommandArguments.count(args, 2);
    boolean withValues = RandomSample.withOption(args, "WITHVALUES", count);
    HashValue hash = call.read(1, HashValue.class);
    if (hash == null || count == 0) {
      call.reply().array(0);
      return;
    }
    RandomSample.checkRepeatLimit(count);
    ReplyBuffer reply = call.reply();
    long size = count < 0 ? -count : Math.min(count, hash.size());
    reply.array(withValues && !reply.isResp3() ? 2 * size : size);
    RandomGenerator random = call.engine().random();
    if (count > 0 && !RandomSample.isSmallSample(hash.size(), count)) {
      RandomSample picks = new RandomSample(random, hash.size(), count);
      for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
        if (picks.takesNext()) {
          writeField(reply, cursor.name(), cursor.value(), withValues);
        }
      }
      return;
    }
    ElementView name = new ElementView();
    ElementView value = new ElementView();
    Set<Bytes> taken = new HashSet<>();
    for (long left = size; left > 0 && (count > 0 || !call.client().isClosing()); ) {
      hash.random(random, name, value);
      if (count < 0 || taken.add(Bytes.of(name.toArray()))) {
        writeField(reply, name, value, withValues);
        left--;
      }
    }
  }

  private static void writeField(
      ReplyBuffer reply, ElementView name, ElementView value, boolean withValues) {
    if (withValues && reply.isResp3()) {
      reply.array(2);
    }
    CollectionCommandSupport.writeElement(reply, name);
    if (withValues) {
      CollectionCommandSupport.writeElement(reply, value);
    }
  }
}
