package io.sentinelha.server.command.key;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Numbers;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.FieldEffects;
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
import org.jspecify.annotations.Nullable;

/**
 * Propagates RESTORE in a form that every replica can apply. Redis and Valkey reject each other's
 * newer payloads, so such a payload becomes one of Redis 7.0, followed by any field expiry times.
 */
final class RestoreEffects {

  private final DataCall call;
  private final Map<Long, List<byte[]>> fieldsByExpiry = new TreeMap<>();

  /** Null if the request's own payload is propagated. */
  private final byte @Nullable [] payload;

  RestoreEffects(DataCall call, Object item) {
    this.call = call;
    if (DumpPayload.isPortable(call.args().slice(3)) || !call.engine().propagator().isActive()) {
      payload = null;
      return;
    }
    payload = DumpPayload.of(item, RdbVersion.REDIS_7_0, true);
    if (item instanceof HeapEntry entry && entry.value() instanceof HashValue hash) {
      collectExpiries(hash);
    }
  }

  private void collectExpiries(HashValue hash) {
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      long at = hash.expiryOf(cursor.name().slice());
      if (at != Items.NEVER) {
        fieldsByExpiry.computeIfAbsent(at, any -> new ArrayList<>()).add(cursor.name().toArray());
      }
    }
  }

  /** A relative TTL becomes an absolute time, so that it is the same on replicas. */
  void propagate(long expireAt, boolean isRelative) {
    if (!isRelative && payload == null) {
      return;
    }
    List<byte[]> arguments = CommandArguments.copies(call.args(), 0, call.args().count());
    if (payload != null) {
      arguments.set(3, payload);
    }
    if (isRelative) {
      arguments.set(2, Numbers.text(expireAt));
      arguments.add(ByteText.toBytes("ABSTTL"));
    }
    call.propagate(arguments.toArray(byte[][]::new));
    fieldsByExpiry.forEach((at, names) -> FieldEffects.propagateExpiry(call, at, names));
  }
}
