package io.sentinelha.server.command.key;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Implements DEBUG DIGEST and DIGEST-VALUE as Redis does. Servers with the same dataset get the
 * same digest, regardless of iteration order.
 *
 * <p>Unordered elements are combined by XOR of their SHA-1. For ordered ones the result is hashed
 * again.
 */
final class DatasetDigest {

  private static final int SIZE = 20;

  private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(ISO_8859_1);
  private static final byte[] EXPIRES = "!!expire!!".getBytes(ISO_8859_1);

  private final MessageDigest sha;
  private final byte[] element = new byte[SIZE];

  private DatasetDigest() {
    try {
      sha = MessageDigest.getInstance("SHA-1");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JVM does not provide SHA-1", e);
    }
  }

  static void digest(DataCall call) {
    call.reply()
        .simple(HexFormat.of().formatHex(new DatasetDigest().ofAll(call.engine().databases())));
  }

  /** Replies with the digest of each value, without its key. */
  static void digestValues(DataCall call) {
    DatasetDigest digest = new DatasetDigest();
    call.reply().array(call.args().count() - 2);
    for (int i = 2; i < call.args().count(); i++) {
      Object item = call.db().find(call.args().bytes(i));
      byte[] sum = new byte[SIZE];
      if (item != null) {
        digest.add(sum, item);
      }
      call.reply().simple(HexFormat.of().formatHex(sum));
    }
  }

  private byte[] ofAll(Databases databases) {
    byte[] all = new byte[SIZE];
    byte[] one = new byte[SIZE];
    for (Database db : databases) {
      if (db.keys().size() == 0) {
        continue;
      }
      mix(all, number(db.index()));
      db.keys()
          .forEach(item -> {
            Arrays.fill(one, (byte) 0);
            mix(one, Items.keySlice(item));
            add(one, item);
            xor(all, Slice.of(one));
          });
    }
    return all;
  }

  private void add(byte[] digest, Object item) {
    mix(digest, number(Items.type(item).number()));
    if (Items.isString(item)) {
      mix(digest, Items.text(item));
    } else {
      add(digest, ((HeapEntry) item).value());
    }
    if (Items.expireAt(item) != Items.NEVER) {
      xor(digest, Slice.of(EXPIRES));
    }
  }

  private void add(byte[] digest, Value value) {
    switch (value) {
      case ListValue list -> {
        for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); ) {
          mix(digest, cursor.element().slice());
        }
      }
      case SetValue set -> {
        for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
          xor(digest, cursor.member().slice());
        }
      }
      case ZsetValue zset -> {
        for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); ) {
          Arrays.fill(element, (byte) 0);
          mix(element, cursor.member().slice());
          mix(element, DoubleFormat.format(cursor.score()).getBytes(ISO_8859_1));
          xor(digest, Slice.of(element));
        }
      }
      case HashValue hash -> {
        for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
          Arrays.fill(element, (byte) 0);
          mix(element, cursor.name().slice());
          mix(element, cursor.value().slice());
          if (hash.expiryOf(cursor.name().slice()) != Items.NEVER) {
            xor(element, Slice.of(FIELD_EXPIRES));
          }
          xor(digest, Slice.of(element));
        }
      }
      case StreamValue stream -> {
        for (StreamCursor cursor = stream.range(StreamId.MIN, StreamId.MAX, false);
            cursor.next(); ) {
          String id = cursor.id().toString().replace('-', '.');
          mix(digest, id.getBytes(ISO_8859_1));
          for (int i = 2 * cursor.fields(); i > 0; i--) {
            mix(digest, cursor.nextText());
          }
        }
      }
      default -> throw new IllegalStateException("no digest for " + value.getClass());
    }
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
  }

  private void mix(byte[] digest, Slice text) {
    xor(digest, text);
    System.arraycopy(sha.digest(digest), 0, digest, 0, SIZE);
  }

  private void mix(byte[] digest, byte[] text) {
    mix(digest, Slice.of(text));
  }

  private void xor(byte[] digest, Slice text) {
    sha.update(text.array(), text.start(), text.length());
    byte[] sum = sha.digest();
    for (int i = 0; i < SIZE; i++) {
      digest[i] ^= sum[i];
    }
  }
}
