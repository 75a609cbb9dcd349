package io.sentinelha.server.command.base;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.List;

/** Implements HSCAN, SSCAN and ZSCAN. */
public final class ElementScan {

  private final List<byte[]> results = new ArrayList<>();
  private final ScanOptions options;

  private ElementScan(ScanOptions options) {
    this.options = options;
  }

  /** As Redis does, reads the cursor before the key, and the options only if the key exists. */
  public static void run(DataCall call, Class<? extends Value> type) {
    long cursor = ScanOptions.cursor(call.args(), 2);
    Value value = call.read(1, type);
    if (value == null) {
      call.reply().array(2).bulk(0).array(0);
      return;
    }
    ElementScan scan = new ElementScan(ScanOptions.parse(call.args(), 3, value.type()));
    long next = scan.step(value, cursor & 0xffffffffL, call.engine().keys().fieldExpiryTime());
    call.reply().array(2).bulk(next).array(scan.results.size());
    scan.results.forEach(element -> call.reply().bulk(element));
  }

  /** Returns the next cursor. */
  private long step(Value collection, long from, long now) {
    if (collection instanceof HashValue hash) {
      return hash.scan(
          from,
          options.count(),
          (name, value) -> {
            if (!hash.isExpired(name, now) && takes(name) && options.withValues()) {
              results.add(value.toArray());
            }
          });
    }
    if (collection instanceof ZsetValue zset) {
      return zset.scan(
          from,
          options.count(),
          (member, score) -> {
            if (takes(member) && options.withValues()) {
              results.add(zset.storedText(score));
            }
          });
    }
    return ((SetValue) collection).scan(from, options.count(), this::takes);
  }

  /** Adds an element to the results if it matches; returns whether it did. */
  private boolean takes(ElementView element) {
    Glob glob = options.glob();
    byte[] bytes = element.toArray();
    return (glob == null || glob.matches(Bytes.of(bytes))) && results.add(bytes);
  }
}
