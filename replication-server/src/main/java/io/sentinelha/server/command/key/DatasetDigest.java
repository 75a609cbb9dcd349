package io.sentinelha.server.command.key;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * Computes the checksum of DEBUG DIGEST as Redis does. Servers with the same dataset get the same
 * digest, regardless of iteration order.
 *
 * <p>Unordered elements are combined by XOR of their SHA-1. For ordered ones the result is hashed
 * again.
 */
final class DatasetDigest {

  static final int SIZE = 20;

  private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(ISO_8859_1);
  private static final byte[] EXPIRES = "!!expire!!".getBytes(ISO_8859_1);

  private final MessageDigest sha;
  private final byte[] sum = new byte[SIZE];
  private final byte[] element = new byte[SIZE];

  DatasetDigest() {
    try {
      sha = MessageDigest.getInstance("SHA-1");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JVM does not provide SHA-1", e);
    }
  }

  /** The digest of the whole dataset. */
  byte[] ofAll(Databases databases) {
    byte[] all = new byte[SIZE];
    byte[] one = new byte[SIZE];
    for (Database db : databases) {
      if (db.keys().size() == 0) {
        continue;
      }
      mix(all, number(db.index()));
      db.keys()
          .forEach(
              item -> {
                Arrays.fill(one, (byte) 0);
                mix(one, Items.keySlice(item));
                add(one, item);
                xor(all, one, 0, SIZE);
              });
    }
    return all;
  }

  /** The digest of one value, without its key. */
  byte[] of(Object item) {
    byte[] one = new byte[SIZE];
    add(one, item);
    return one;
  }

  private void add(byte[] digest, Object item) {
    mix(digest, number(Items.type(item).number()));
    if (Items.isString(item)) {
      mix(digest, Items.text(item));
    } else {
      add(digest, ((HeapEntry) item).value());
    }
    if (Items.expireAt(item) != Items.NEVER) {
      xor(digest, EXPIRES, 0, EXPIRES.length);
    }
  }

  private void add(byte[] digest, Value value) {
    if (value instanceof ListValue list) {
      for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); ) {
        mix(digest, cursor.element());
      }
    } else if (value instanceof SetValue set) {
      for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
        ElementView member = cursor.member();
        xor(digest, member.array(), member.start(), member.length());
      }
    } else if (value instanceof ZsetValue zset) {
      for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); ) {
        Arrays.fill(element, (byte) 0);
        mix(element, cursor.member());
        mix(element, DoubleFormat.format(cursor.score()).getBytes(ISO_8859_1));
        xor(digest, element, 0, SIZE);
      }
    } else if (value instanceof HashValue hash) {
      for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
        Arrays.fill(element, (byte) 0);
        mix(element, cursor.name());
        mix(element, cursor.value());
        if (hash.expiryOf(cursor.name().slice()) != Items.NEVER) {
          xor(element, FIELD_EXPIRES, 0, FIELD_EXPIRES.length);
        }
        xor(digest, element, 0, SIZE);
      }
    } else if (value instanceof StreamValue stream) {
      for (StreamCursor cursor = stream.range(StreamId.MIN, StreamId.MAX, false); cursor.next(); ) {
        String id = cursor.id().toString().replace('-', '.');
        mix(digest, id.getBytes(ISO_8859_1));
        for (int i = 2 * cursor.fields(); i > 0; i--) {
          mix(digest, cursor.nextText());
        }
      }
    } else {
      throw new IllegalStateException("no digest for " + value.getClass());
    }
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
  }

  private void mix(byte[] digest, ElementView text) {
    mix(digest, text.array(), text.start(), text.length());
  }

  private void mix(byte[] digest, Slice text) {
    mix(digest, text.array(), text.start(), text.length());
  }

  private void mix(byte[] digest, byte[] text) {
    mix(digest, text, 0, text.length);
  }

  private void mix(byte[] digest, byte[] bytes, int from, int length) {
    xor(digest, bytes, from, length);
    hash(digest, 0, SIZE, digest);
  }

  private void xor(byte[] digest, byte[] bytes, int from, int length) {
    hash(bytes, from, length, sum);
    for (int i = 0; i < SIZE; i++) {
      digest[i] ^= sum[i];
    }
  }

  private void hash(byte[] bytes, int from, int length, byte[] into) {
    sha.update(bytes, from, length);
    try {
      sha.digest(into, 0, SIZE);
    } catch (DigestException e) {
      throw new IllegalStateException("SHA-1 has " + SIZE + " bytes", e);
    }
  }
}
