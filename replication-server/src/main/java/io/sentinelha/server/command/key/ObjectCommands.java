package io.sentinelha.server.command.key;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Numbers;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandHandler;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Implements OBJECT and DEBUG OBJECT, reporting the encodings that Redis would use. */
final class ObjectCommands {
  /** The longest string that Redis encodes as {@code embstr}. */
  private static final int EMBEDDED = 44;

  /** The reference count that Redis reports for its shared integers. */
  private static final int SHARED = Integer.MAX_VALUE;

  /** Type, version and checksum around a dumped value. */
  private static final int DUMP_FRAME = 11;

  void register(DataCommandRegistry registry) {
    registry
        .on("object|encoding", withItem((call, item) -> call.reply().bulk(encoding(item))))
        .on("object|refcount", withItem((call, item) -> call.reply().integer(refCount(item))))
        .on("object|idletime", withItem(ObjectCommands::idleTime))
        .on("object|freq", withItem(ObjectCommands::frequency))
        .debug("object", ObjectCommands::describe);
  }

  /** Replies nil for a missing key. */
  private static DataCommandHandler withItem(BiConsumer<DataCall, Object> handler) {
    return call -> {
      Object item = call.inspect(2);
      if (item == null) {
        call.reply().nil();
      } else {
        handler.accept(call, item);
      }
    };
  }

  static String encoding(Object item) {
    if (item instanceof HeapEntry entry) {
      return entry.value().encoding();
    }
    if (Items.isRaw(item)) {
      return "raw";
    }
    int length = Items.textLength(item);
    if (Numbers.isNumber(Items.textArray(item), Items.textStart(item), length)) {
      return "int";
    }
    return length <= EMBEDDED ? "embstr" : "raw";
  }

  private static int refCount(Object item) {
    if (!(item instanceof byte[]) || !encoding(item).equals("int")) {
      return 1;
    }
    long value = Long.parseLong(Items.text(item).toString());
    return value >= 0 && value < 10_000 ? SHARED : 1;
  }

  private static void idleTime(DataCall call, Object item) {
    long seconds = call.engine().accessClock().idleSeconds(Items.access(item), call.now());
    if (seconds < 0) {
      throw CommandError.of(
          "ERR An LFU maxmemory policy is selected, idle time not tracked. Please note that when"
              + " switching between policies at runtime LRU and LFU data will take some time to"
              + " adjust.");
    }
    call.reply().integer(seconds);
  }

  private static void frequency(DataCall call, Object item) {
    int frequency = call.engine().accessClock().frequency(Items.access(item), call.now());
    if (frequency < 0) {
      throw CommandError.of(
          "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note"
              + " that when switching between policies at runtime LRU and LFU data will take some"
              + " time to adjust.");
    }
    call.reply().integer(frequency);
  }

  /** Tools use DEBUG OBJECT to measure values. It also sees expired keys. */
  private static void describe(DataCall call) {
    if (call.args().count() != 3) {
      throw CommandError.SYNTAX;
    }
    Object item = call.db().find(call.args().bytes(2));
    if (item == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    int access = Items.access(item);
    call.reply()
        .simple(
            String.format(
                Locale.ROOT,
                "Value at:0x0 refcount:%d encoding:%s serializedlength:%d lru:%d lru_seconds_idle:%d",
                refCount(item),
                encoding(item),
                DumpPayload.length(item, RdbVersion.dialect(call.engine().settings())) - DUMP_FRAME,
                access,
                Math.max(0, call.engine().accessClock().idleSeconds(access, call.now()))));
  }
}
