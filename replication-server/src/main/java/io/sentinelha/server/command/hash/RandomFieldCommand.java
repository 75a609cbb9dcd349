package io.sentinelha.server.command.hash;

import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.RandomSample;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import org.jspecify.annotations.Nullable;

/** Implements HRANDFIELD. */
final class RandomFieldCommand {
  private static final int MAX_PICKS_PER_FIELD = 16;

  private RandomFieldCommand() {}

  static void pick(DataCall call) {
    RandomSample.reply(call, "WITHVALUES", RandomFieldCommand::sample);
  }

  private static @Nullable RandomSample sample(DataCall call) {
    long now = HashAccess.expiryTime(call);
    HashValue hash = mostlyLive(call, now);
    if (hash == null) {
      return null;
    }
    HashValue.Cursor all = hash.cursor();
    return new RandomSample(
        hash.liveSize(now),
        () -> {
          while (all.next() && hash.isExpired(all.name(), now)) {}
          return element(all.name(), all.value());
        },
        random -> {
          ElementView name = new ElementView();
          ElementView value = new ElementView();
          do {
            hash.random(random, name, value);
          } while (hash.isExpired(name, now));
          return element(name, value);
        });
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

  private static RandomSample.Element element(ElementView name, ElementView value) {
    return new RandomSample.Element(
        name, reply -> CollectionCommandSupport.writeElement(reply, value));
  }
}
