package io.sentinelha.server.persist.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;

/** Encodes a collection as the commands that recreate it, with up to 64 elements per command. */
final class CollectionAofEncoder {

  private static final long MAX_ELEMENTS = 64;
  private static final byte[] RPUSH = ascii("RPUSH");
  private static final byte[] SADD = ascii("SADD");
  private static final byte[] ZADD = ascii("ZADD");
  private static final byte[] HMSET = ascii("HMSET");
  private static final byte[] HPEXPIREAT = ascii("HPEXPIREAT");
  private static final byte[] FIELDS = ascii("FIELDS");

  private final CommandOutput out;
  private final Slice key;

  CollectionAofEncoder(CommandOutput out, Slice key) {
    this.out = out;
    this.key = key;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  void write(Value value) throws IOException {
    if (value instanceof HashValue hash) {
      write(hash);
    } else if (value instanceof ListValue list) {
      write(list);
    } else if (value instanceof SetValue set) {
      write(set);
    } else if (value instanceof ZsetValue zset) {
      write(zset);
    } else if (value instanceof StreamValue stream) {
      new StreamAofEncoder(out, key).write(stream);
    } else {
      throw new IllegalStateException("no AOF encoding for " + value.getClass());
    }
  }

  /** Starts a new command at the first element, and whenever the current command is full. */
  private void element(byte[] command, long index, Value value, int argumentsPerElement)
      throws IOException {
    long batch =
        Math.min(MAX_ELEMENTS, 1 + CommandOutput.COMMAND_BYTES / (1 + value.largestElement()));
    if (index % batch == 0) {
      out.array((int) (2 + argumentsPerElement * Math.min(batch, value.size() - index)));
      out.bulk(command).bulk(key.array(), key.start(), key.length());
    }
  }

  private void text(ElementView text) throws IOException {
    out.bulk(text.array(), text.start(), text.length());
  }

  private void write(HashValue hash) throws IOException {
    long index = 0;
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); index++) {
      element(HMSET, index, hash, 2);
      text(cursor.name());
      text(cursor.value());
    }
    for (HashValue.Cursor cursor = hash.cursor(); hash.hasExpiringFields() && cursor.next(); ) {
      long at = hash.expiryOf(cursor.name().slice());
      if (at != Items.NEVER) {
        out.array(6).bulk(HPEXPIREAT).bulk(key.array(), key.start(), key.length());
        out.bulk(Numbers.text(at)).bulk(FIELDS).bulk(Numbers.text(1));
        text(cursor.name());
      }
    }
  }

  private void write(ListValue list) throws IOException {
    long index = 0;
    for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); index++) {
      element(RPUSH, index, list, 1);
      text(cursor.element());
    }
  }

  private void write(SetValue set) throws IOException {
    long index = 0;
    for (SetValue.Cursor cursor = set.cursor(); cursor.next(); index++) {
      element(SADD, index, set, 1);
      text(cursor.member());
    }
  }

  private void write(ZsetValue zset) throws IOException {
    long index = 0;
    for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); index++) {
      element(ZADD, index, zset, 2);
      out.bulk(ascii(DoubleFormat.format(cursor.score())));
      text(cursor.member());
    }
  }
}
