package io.sentinelha.server.command.key;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.server.command.base.ScanOptions;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Items;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements KEYS and SCAN. */
final class ScanCommands {
  private ScanCommands() {}

  static void keys(DataCall call) {
    Glob glob = ScanOptions.glob(call.args(), 1);
    List<byte[]> found = new ArrayList<>();
    call.db()
        .keys()
        .forEach(item -> {
          byte[] key = Items.key(item);
          if (matches(item, key, glob, null) && !call.engine().keys().isExpired(item)) {
            found.add(key);
          }
        });
    call.reply().array(found.size());
    found.forEach(key -> call.reply().bulk(key));
  }

  static void scan(DataCall call) {
    Args args = call.args();
    long cursor = ScanOptions.cursor(args, 1);
    ScanOptions options = ScanOptions.parse(args, 2, null);
    Glob glob = options.glob();
    List<Object> found = new ArrayList<>();
    long visits = options.count() > Long.MAX_VALUE / 10 ? Long.MAX_VALUE : 10 * options.count();
    List<byte[]> results = new ArrayList<>();
    long seen = 0;
    do {
      found.clear();
      cursor = call.db().keys().scan(cursor, found::add);
      seen += found.size();
      for (Object item : found) {
        byte[] key = Items.key(item);
        if (!matches(item, key, glob, options.type())) {
          continue;
        }
        if (call.engine().keys().isExpired(item)) {
          call.engine().keys().find(call.db(), key); // The lookup removes the expired key.
        } else {
          results.add(key);
        }
      }
    } while (cursor != 0 && --visits > 0 && seen < options.count());
    call.reply().array(2).bulk(cursor).array(results.size());
    results.forEach(key -> call.reply().bulk(key));
  }

  private static boolean matches(
      Object item, byte[] key, @Nullable Glob glob, @Nullable String type) {
    return (glob == null || glob.matches(Bytes.of(key)))
        && (type == null || Items.type(item).typeName().equalsIgnoreCase(type));
  }
}
