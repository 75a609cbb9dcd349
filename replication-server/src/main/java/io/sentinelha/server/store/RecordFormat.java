package io.sentinelha.server.store;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;
import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import io.sentinelha.server.store.arena.Arena;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The binary format of a key with a short value: flags (1 byte), LRU or LFU bits (3), key length
 * (1, or 4 above 255), expiry time (8, if set), key, then a string or a packed collection. A record
 * can be read from an array or directly from an arena page.
 */
final class RecordFormat {
  /** Flags a string modified in place, for OBJECT ENCODING. */
  static final int RAW = 4;

  /** A collection; see {@link Value#pack}. */
  static final int PACKED = 8;

  private static final int EXPIRES = 1;
  private static final int LONG_KEY = 2;
  private static final int KEY_LENGTH = 4;

  private RecordFormat() {}

  static long length(int keyLength, long expireAt, int valueLength) {
    return (long) keyStart(flags(keyLength, expireAt)) + keyLength + valueLength;
  }

  /** Writes the header and the key; returns the offset of the value. */
  static int begin(byte[] record, int kind, byte[] key, int from, int length, long expireAt) {
    int flags = kind | flags(length, expireAt);
    INTS.set(record, 0, flags);
    if ((flags & LONG_KEY) == 0) {
      record[KEY_LENGTH] = (byte) length;
    } else {
      INTS.set(record, KEY_LENGTH, length);
    }
    if ((flags & EXPIRES) != 0) {
      LONGS.set(record, expiryStart(flags), expireAt);
    }
    System.arraycopy(key, from, record, keyStart(flags), length);
    return keyStart(flags) + length;
  }

  private static int flags(int keyLength, long expireAt) {
    return (expireAt == Items.NEVER ? 0 : EXPIRES) | (keyLength > 255 ? LONG_KEY : 0);
  }

  private static int expiryStart(int flags) {
    return KEY_LENGTH + ((flags & LONG_KEY) == 0 ? 1 : 4);
  }

  static boolean is(byte[] record, int kind) {
    return (record[0] & kind) != 0;
  }

  private static int keyStart(int flags) {
    return expiryStart(flags) + ((flags & EXPIRES) == 0 ? 0 : 8);
  }

  static int keyStart(byte[] record) {
    return keyStart(record[0]);
  }

  static int keyLength(byte[] record) {
    return is(record, LONG_KEY) ? (int) INTS.get(record, KEY_LENGTH) : record[KEY_LENGTH] & 0xff;
  }

  static int valueStart(byte[] record) {
    return keyStart(record) + keyLength(record);
  }

  static long expireAt(byte[] record) {
    return is(record, EXPIRES) ? (long) LONGS.get(record, expiryStart(record[0])) : Items.NEVER;
  }

  static long expireAt(ByteBuffer page, int start) {
    int flags = page.get(start);
    return (flags & EXPIRES) == 0 ? Items.NEVER : page.getLong(start + expiryStart(flags));
  }

  static int access(byte[] record) {
    return (int) INTS.get(record, 0) >>> 8;
  }

  static void access(byte[] record, int bits) {
    INTS.set(record, 0, (bits << 8) | (record[0] & 0xff));
  }

  static void access(ByteBuffer page, int start, int bits) {
    page.putInt(start, (bits << 8) | (page.get(start) & 0xff));
  }

  static boolean hasKey(ByteBuffer page, int start, byte[] key, int from, int length) {
    int flags = page.get(start);
    int there =
        (flags & LONG_KEY) == 0
            ? page.get(start + KEY_LENGTH) & 0xff
            : page.getInt(start + KEY_LENGTH);
    if (there != length) {
      return false;
    }
    int at = start + keyStart(flags);
    int same = 0;
    while (same + 8 <= length && page.getLong(at + same) == (long) LONGS.get(key, from + same)) {
      same += 8;
    }
    while (same < length && page.get(at + same) == key[from + same]) {
      same++;
    }
    return same == length;
  }

  /** The record length of an entry; above {@link Arena#LARGEST} if it cannot be packed. */
  static long packedLength(HeapEntry entry) {
    return length(entry.key.length, entry.expireAt(), entry.value().packedLength());
  }

  /** Null if the value is too large, or of a kind that is never packed. */
  static byte @Nullable [] pack(HeapEntry entry, IntFunction<byte[]> arrays) {
    long length = packedLength(entry);
    if (length > Arena.LARGEST) {
      return null;
    }
    byte[] record = arrays.apply((int) length);
    entry
        .value()
        .pack(record, begin(record, PACKED, entry.key, 0, entry.key.length, entry.expireAt()));
    access(record, entry.access);
    return record;
  }

  /** The entry takes ownership of the array. */
  static HeapEntry unpack(byte[] record, Unpacker values) {
    HeapEntry entry =
        new HeapEntry(
            Items.key(record), values.unpack(record, valueStart(record)), expireAt(record));
    entry.access = access(record);
    return entry;
  }
}
