package io.sentinelha.server.command.base;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.ElementView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cursor parsing, matching and reply that HSCAN, SSCAN and ZSCAN share. */
public final class ElementScan {

  private final List<byte[]> results = new ArrayList<>();
  private final ScanOptions options;

  /** Performs one scan step on a collection. */
  @FunctionalInterface
  public interface Walk<V> {
    /** Returns the next cursor. */
    long walk(ElementScan scan, V value, long from, long count);
  }

  private ElementScan(DataCall call, ValueType type) {
    this.options = ScanOptions.parse(call.args(), 3, type);
  }

  /** As Redis does, reads the cursor before the key, and the options only if the key exists. */
  public static <V extends Value> void run(DataCall call, Class<V> type, Walk<V> walk) {
    long cursor = ScanOptions.cursor(call.args(), 2);
    V value = call.read(1, type);
    if (value == null) {
      call.reply().array(2).bulk(0).array(0);
      return;
    }
    ElementScan scan = new ElementScan(call, value.type());
    long next = walk.walk(scan, value, cursor & 0xffffffffL, scan.options.count());
    call.reply().array(2).bulk(next).array(scan.results.size());
    scan.results.forEach(element -> call.reply().bulk(element));
  }

  public boolean matches(ElementView element) {
    @Nullable Glob glob = options.glob();
    return glob == null || glob.matches(Bytes.of(element.toArray()));
  }

  /** False after NOVALUES or NOSCORES. */
  public boolean wantsValues() {
    return options.withValues();
  }

  public void add(ElementView element) {
    add(element.toArray());
  }

  public void add(byte[] element) {
    results.add(element);
  }
}
