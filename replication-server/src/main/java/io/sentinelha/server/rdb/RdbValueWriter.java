package io.sentinelha.server.rdb;

import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;

/**
 * Encodes collection values as in RDB version 10, except for hashes with expiring fields. Compact
 * encodings are written as they are stored.
 */
record RdbValueWriter(RdbOutput out, RdbVersion version) {

  /** A value's RDB type, and the code that writes what follows the key. */
  record Encoded(int type, Body body) {}

  interface Body {
    void write() throws IOException;
  }

  Encoded encoding(Value value) {
    if (value instanceof HashValue hash) {
      return encoding(hash);
    }
    if (value instanceof ListValue list) {
      return new Encoded(RdbTypes.LIST_QUICKLIST_2, () -> write(list));
    }
    if (value instanceof SetValue set) {
      return encoding(set);
    }
    if (value instanceof ZsetValue zset) {
      return encoding(zset);
    }
    if (value instanceof StreamValue stream) {
      return new Encoded(RdbTypes.STREAM_2, () -> new RdbStreamWriter(out).write(stream));
    }
    throw new IllegalStateException("no RDB encoding for " + value.getClass());
  }

  /** A compact encoding is written from a copy, and raised limits allow one of any size. */
  private static boolean mayCopy(Value value) {
    return value.memory() <= RdbOutput.MAX_PIECE;
  }

  private void text(ElementView text) throws IOException {
    out.string(text.array(), text.start(), text.length());
  }

  private Encoded encoding(HashValue hash) {
    if (hash.hasExpiringFields() && version.hasFieldExpiry()) {
      return version.isValkey()
          ? new Encoded(RdbTypes.HASH_TIMED_OF_VALKEY, () -> write(hash, true))
          : new Encoded(RdbTypes.HASH_TIMED, () -> writeTimesBeforeNames(hash));
    }
    byte[] packed = mayCopy(hash) ? hash.listpack() : null;
    return packed != null
        ? new Encoded(RdbTypes.HASH_LISTPACK, () -> out.string(packed))
        : new Encoded(RdbTypes.HASH, () -> write(hash, false));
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

  private void write(HashValue hash, boolean timesAfterValues) throws IOException {
    out.length(hash.size());
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      text(cursor.name());
      text(cursor.value());
      if (timesAfterValues) {
        out.i64(hash.expiryOf(cursor.name().slice()));
      }
    }
  }

  private void write(ListValue list) throws IOException {
    out.length(list.nodes());
    for (int i = 0; i < list.nodes(); i++) {
      out.length(RdbTypes.PACKED);
      if (list.nodeBytes(i) > RdbOutput.MAX_PIECE) {
        out.string(list.listpackParts(i));
      } else {
        out.string(list.listpack(i));
      }
    }
  }

  private Encoded encoding(SetValue set) {
    byte[] packed = mayCopy(set) ? set.intset() : null;
    return packed != null
        ? new Encoded(RdbTypes.SET_INTSET, () -> out.string(packed))
        : new Encoded(RdbTypes.SET, () -> write(set));
  }

  private void write(SetValue set) throws IOException {
    out.length(set.size());
    for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
      text(cursor.member());
    }
  }

  private Encoded encoding(ZsetValue zset) {
    byte[] packed = mayCopy(zset) ? zset.listpack() : null;
    return packed != null
        ? new Encoded(RdbTypes.ZSET_LISTPACK, () -> out.string(packed))
        : new Encoded(RdbTypes.ZSET_2, () -> write(zset));
  }

  /** Writes the highest score first, the order that Redis loads fastest. */
  private void write(ZsetValue zset) throws IOException {
    out.length(zset.size());
    for (ZsetValue.Cursor cursor = zset.cursor(zset.size() - 1, true); cursor.next(); ) {
      text(cursor.member());
      out.f64(cursor.score());
    }
  }
}
