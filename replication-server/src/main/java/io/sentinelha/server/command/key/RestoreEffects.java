package io.sentinelha.server.command.key;

import io.sentinelha.resp.Args;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.HashValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Propagates RESTORE in a form that every replica can apply. Redis and Valkey reject each other's
 * newer payloads, so such a payload becomes one of Redis 7.0, followed by any field expiry times.
 */
final class RestoreEffects {

  private RestoreEffects() {}

  /** A relative TTL becomes an absolute time, so that it is the same on replicas. */
  static void propagate(DataCall call, Object item, boolean isRelative) {
    Args args = call.args();
    boolean converts =
        !DumpPayload.isPortable(args.slice(3)) && call.engine().propagator().isActive();
    if (!isRelative && !converts) {
      return;
    }
    List<Object> arguments = CommandArguments.range(args, 0, args.count());
    if (converts) {
      arguments.set(3, DumpPayload.of(item, RdbVersion.REDIS_7_0, true));
    }
    if (isRelative) {
      arguments.set(2, Items.expireAt(item));
      arguments.add("ABSTTL");
    }
    call.propagate(arguments);
    if (converts && item instanceof HeapEntry entry && entry.value() instanceof HashValue hash) {
      fieldsByExpiry(hash)
          .forEach((at, names) ->
              call.propagate("HPEXPIREAT", args.slice(1), at, "FIELDS", names.size(), names));
    }
  }

  private static Map<Long, List<byte[]>> fieldsByExpiry(HashValue hash) {
    Map<Long, List<byte[]>> fields = new TreeMap<>();
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      long at = hash.expiryOf(cursor.name().slice());
      if (at != Items.NEVER) {
        fields.computeIfAbsent(at, any -> new ArrayList<>()).add(cursor.name().toArray());
      }
    }
    return fields;
  }
}
