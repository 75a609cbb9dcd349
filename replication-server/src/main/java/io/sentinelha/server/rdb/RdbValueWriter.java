package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values as in RDB version 10, except for hashes with expiring fields. Compact encodings
 * are written as they are stored.
 */
record RdbValueWriter(RdbOutput out, RdbVersion version) {

  /** Writes an item's type, key and value. The key is null for a DUMP payload, which has none. */
  @SuppressWarnings(
      "IfChainToSwitch") // A pattern switch is linked on first use, while clients wait.
  void write(Object item, @Nullable Slice key) throws IOException {
    if (Items.isString(item)) {
      begin(RdbTypes.STRING, key).string(Items.text(item));
      return;
    }
    Value value = ((HeapEntry) item).value();
    if (value instanceof HashValue hash) {
      hash(hash, key);
    } else if (value instanceof ListValue list) {
      list(list, key);
    } else if (value instanceof SetValue set) {
      set(set, key);
    } else if (value instanceof ZsetValue zset) {
      zset(zset, key);
    } else if (value instanceof StreamValue stream) {
      new RdbStreamWriter(begin(RdbTypes.STREAM_2, key)).write(stream);
    } else {
      throw new IllegalStateException("no RDB encoding for " + value.getClass());
    }
  }

  private RdbOutput begin(int type, @Nullable Slice key) throws IOException {
    out.u8(type);
    if (key != null) {
      out.string(key);
    }
    return out;
  }

  /** A compact encoding is written from a copy, and raised limits allow one of any size. */
  private static boolean mayCopy(Value value) {
    return value.memory() <= RdbOutput.MAX_PIECE;
  }

  private void text(ElementView text) throws IOException {
    out.string(text.array(), text.start(), text.length());
  }

  private void hash(HashValue hash, @Nullable Slice key) throws IOException {
    boolean hasTimes = hash.hasExpiringFields() && version.hasFieldExpiry();
    byte[] packed = !hasTimes && mayCopy(hash) ? hash.listpack() : null;
    if (packed != null) {
      begin(RdbTypes.HASH_LISTPACK, key).string(packed);
    } else if (hasTimes && !version.isValkey()) {
      begin(RdbTypes.HASH_TIMED, key);
      writeTimesBeforeNames(hash);
    } else {
      begin(hasTimes ? RdbTypes.HASH_TIMED_OF_VALKEY : RdbTypes.HASH, key);
      writeFields(hash, hasTimes);
    }
  }

  private void writeTimesBeforeNames(HashValue hash) throws IOException {
    long earliest = hash.nextFieldExpiry();
    out.i64(earliest);
    out.length(hash.size());
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      long at = hash.expiryOf(cursor.name().slice());
      out.length(at == Items.NEVER ? 0 : at - earliest + 1);
      text(cursor.name());
      text(cursor.value());
    }
  }

  private void writeFields(HashValue hash, boolean timesAfterValues) throws IOException {
    out.length(hash.size());
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      text(cursor.name());
      text(cursor.value());
      if (timesAfterValues) {
        out.i64(hash.expiryOf(cursor.name().slice()));
      }
    }
  }

  private void list(ListValue list, @Nullable Slice key) throws IOException {
    begin(RdbTypes.LIST_QUICKLIST_2, key).length(list.nodes());
    for (int i = 0; i < list.nodes(); i++) {
      out.length(RdbTypes.PACKED);
      if (list.nodeBytes(i) > RdbOutput.MAX_PIECE) {
        out.string(list.listpackParts(i));
      } else {
        out.string(list.listpack(i));
      }
    }
  }

  private void set(SetValue set, @Nullable Slice key) throws IOException {
    byte[] packed = mayCopy(set) ? set.intset() : null;
    if (packed != null) {
      begin(RdbTypes.SET_INTSET, key).string(packed);
      return;
    }
    begin(RdbTypes.SET, key).length(set.size());
    for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
      text(cursor.member());
    }
  }

  private void zset(ZsetValue zset, @Nullable Slice key) throws IOException {
    byte[] packed = mayCopy(zset) ? zset.listpack() : null;
    if (packed != null) {
      begin(RdbTypes.ZSET_LISTPACK, key).string(packed);
      return;
    }
    begin(RdbTypes.ZSET_2, key).length(zset.size());
    // The highest score comes first, the order that Redis loads fastest.
    for (ZsetValue.Cursor cursor = zset.cursor(zset.size() - 1, true); cursor.next(); ) {
      text(cursor.member());
      out.f64(cursor.score());
    }
  }
}
