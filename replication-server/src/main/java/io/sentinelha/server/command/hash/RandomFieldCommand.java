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
import org.jspecify.annotations.Nullable;

/** Implements HRANDFIELD. */
final class RandomFieldCommand {
  private static final int MAX_PICKS_PER_FIELD = 16;

  void pick(DataCall call) {
    Args args = call.args();
    long now = HashAccess.expiryTime(call);
    if (args.count() == 2) {
      HashValue hash = mostlyLive(call, now);
      if (hash == null) {
        call.reply().nil();
      } else {
        ElementView name = new ElementView();
        do {
          hash.random(call.engine().random(), name, new ElementView());
        } while (hash.isExpired(name, now));
        CollectionCommandSupport.writeElement(call.reply(), name);
      }
      return;
    }
    long count = CommandArguments.count(args, 2);
    boolean withValues = RandomSample.withOption(args, "WITHVALUES", count);
    HashValue hash = mostlyLive(call, now);
    if (hash == null || count == 0) {
      call.reply().array(0);
      return;
    }
    RandomSample.checkRepeatLimit(count);
    ReplyBuffer reply = call.reply();
    long live = hash.liveSize(now);
    long size = count < 0 ? -count : Math.min(count, live);
    reply.array(withValues && !reply.isResp3() ? 2 * size : size);
    RandomGenerator random = call.engine().random();
    if (count > 0 && !RandomSample.isSmallSample(live, count)) {
      RandomSample picks = new RandomSample(random, live, count);
      for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
        if (!hash.isExpired(cursor.name(), now) && picks.takesNext()) {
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
      if (!hash.isExpired(name, now) && (count < 0 || taken.add(Bytes.of(name.toArray())))) {
        writeField(reply, name, value, withValues);
        left--;
      }
    }
  }

  /** The hash, or a copy of its live fields if random picks would mostly hit expired ones. */
  private static @Nullable HashValue mostlyLive(DataCall call, long now) {
    HashValue hash = call.read(1, HashValue.class);
    long live = hash == null ? 0 : hash.liveSize(now);
    if (hash == null || live == 0) {
      return null;
    }
    if (live * MAX_PICKS_PER_FIELD >= hash.size()) {
      return hash;
    }
    HashValue copy = new HashValue(call.engine().encodingLimits());
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      if (!hash.isExpired(cursor.name(), now)) {
        copy.put(cursor.name().slice(), cursor.value().slice());
      }
    }
    return copy;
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
