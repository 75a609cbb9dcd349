package io.sentinelha.server.store;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.arena.Arena;
import java.util.function.IntFunction;

/**
 * Accessors for items. An item is a key with its value: a {@code byte[]} {@linkplain RecordFormat
 * record} for a short string, otherwise an {@link HeapEntry}.
 */
public final class Items {

  /** No expiry. */
  public static final long NEVER = -1;

  /** A string whose record would be larger is an {@link HeapEntry} with a {@link LongString}. */
  public static final int LARGEST_RECORD = Arena.LARGEST;

  /** Bytes of an entry, its key's array header and its address. */
  private static final int ENTRY_OVERHEAD = 56;

  private Items() {}

  /** Creates a string item. {@code raw} marks a string modified in place, for OBJECT ENCODING. */
  public static Object string(Slice key, Slice text, long expireAt, boolean raw) {
    return string(
        key.array(),
        key.start(),
        key.length(),
        text.array(),
        text.start(),
        text.length(),
        expireAt,
        raw,
        ReusedArrays.NONE);
  }

  /** Creates a string item, taking the array for a short one from {@code arrays}. */
  public static Object string(
      byte[] key,
      int keyStart,
      int keyLength,
      byte[] text,
      int textStart,
      int textLength,
      long expireAt,
      boolean raw,
      IntFunction<byte[]> arrays) {
    long length = RecordFormat.length(keyLength, expireAt, textLength);
    if (length > LARGEST_RECORD) {
      return new HeapEntry(
          Allocations.copyOfRange(key, keyStart, keyStart + keyLength),
          new LongString(Allocations.copyOfRange(text, textStart, textStart + textLength)),
          expireAt);
    }
    byte[] record = arrays.apply((int) length);
    int at =
        RecordFormat.begin(record, raw ? RecordFormat.RAW : 0, key, keyStart, keyLength, expireAt);
    System.arraycopy(text, textStart, record, at, textLength);
    return record;
  }

  /** Creates a string item that may keep the array, which the caller must not use again. */
  public static Object adoptString(Slice key, byte[] text, long expireAt, boolean raw) {
    return text.length > LARGEST_RECORD
        ? new HeapEntry(key.toArray(), new LongString(text), expireAt)
        : string(key, Slice.of(text), expireAt, raw);
  }

  /** Overwrites a long string in place if the size is similar and no snapshot shares it. */
  public static boolean overwriteLong(Object old, byte[] text, int from, int length) {
    return length > LARGEST_RECORD
        && ((LongString) ((HeapEntry) old).value()).overwrite(text, from, length);
  }

  public static boolean isString(Object item) {
    return item instanceof byte[] || ((HeapEntry) item).value().type() == ValueType.STRING;
  }

  public static ValueType type(Object item) {
    return item instanceof HeapEntry entry ? entry.value().type() : ValueType.STRING;
  }

  /** Milliseconds since the epoch; {@link #NEVER} for none. */
  public static long expireAt(Object item) {
    if (item instanceof byte[] record) {
      return RecordFormat.expireAt(record);
    }
    return ((HeapEntry) item).expireAt();
  }

  public static Object withExpireAt(Object item, long expireAt) {
    Object changed =
        item instanceof HeapEntry entry
            ? new HeapEntry(entry.key(), entry.value(), expireAt)
            : withKey(item, keySlice(item), expireAt);
    access(changed, access(item));
    return changed;
  }

  /** A point-in-time view for another thread; see {@link Value#frozen}. */
  public static Object frozen(Object item) {
    if (item instanceof byte[]) {
      return item;
    }
    HeapEntry entry = (HeapEntry) item;
    HeapEntry copy = new HeapEntry(entry.key(), entry.value().frozen(), entry.expireAt());
    copy.access = entry.access;
    return copy;
  }

  public static Object withKey(Object item, Slice key, long expireAt) {
    if (item instanceof byte[]) {
      return string(key, text(item), expireAt, isRaw(item));
    }
    return new HeapEntry(key.toArray(), ((HeapEntry) item).value(), expireAt);
  }

  /** A copy of its key. */
  public static byte[] key(Object item) {
    if (item instanceof byte[] record) {
      int start = RecordFormat.keyStart(record);
      return Allocations.copyOfRange(record, start, start + RecordFormat.keyLength(record));
    }
    return keySlice(item).toArray();
  }

  /** The key, without copying. */
  public static Slice keySlice(Object item) {
    if (item instanceof byte[] record) {
      return new Slice(record, RecordFormat.keyStart(record), RecordFormat.keyLength(record));
    }
    byte[] key = ((HeapEntry) item).key();
    return new Slice(key, 0, key.length);
  }

  static long hash(Object item, SipHash hash) {
    if (item instanceof byte[] record) {
      return hash.hash(record, RecordFormat.keyStart(record), RecordFormat.keyLength(record));
    }
    byte[] key = ((HeapEntry) item).key;
    return hash.hash(key, 0, key.length);
  }

  /** The bytes of a string, without copying. Do not modify or retain them. */
  public static Slice text(Object string) {
    if (string instanceof byte[] record) {
      int start = RecordFormat.valueStart(record);
      return new Slice(record, start, record.length - start);
    }
    return ((LongString) ((HeapEntry) string).value()).slice();
  }

  /** The array that holds the text of a string; see {@link #textStart}. */
  public static byte[] textArray(Object string) {
    return string instanceof byte[] record
        ? record
        : ((LongString) ((HeapEntry) string).value()).array();
  }

  /** Where in {@link #textArray} the text begins. */
  public static int textStart(Object string) {
    return string instanceof byte[] record ? RecordFormat.valueStart(record) : 0;
  }

  public static int textLength(Object string) {
    if (string instanceof byte[] record) {
      return record.length - RecordFormat.valueStart(record);
    }
    return (int) ((HeapEntry) string).value().size();
  }

  /** Whether OBJECT ENCODING must report {@code raw}: the string is long or was edited in place. */
  public static boolean isRaw(Object string) {
    return !(string instanceof byte[] record) || RecordFormat.is(record, RecordFormat.RAW);
  }

  /** The 24 bits of LRU or LFU data. */
  public static int access(Object item) {
    if (item instanceof byte[] record) {
      return RecordFormat.access(record);
    }
    return ((HeapEntry) item).access;
  }

  public static void access(Object item, int bits) {
    if (item instanceof byte[] record) {
      RecordFormat.access(record, bits);
    } else {
      ((HeapEntry) item).access = bits;
    }
  }

  /** Approximate bytes, excluding the table slot. A packable collection counts as packed. */
  public static long memory(Object item) {
    if (item instanceof byte[] record) {
      return Arena.memoryFor(record.length);
    }
    HeapEntry entry = (HeapEntry) item;
    long packed = RecordFormat.packedLength(entry);
    return packed <= LARGEST_RECORD
        ? Arena.memoryFor((int) packed)
        : ENTRY_OVERHEAD + ((entry.key().length + 7L) & ~7L) + entry.value().memory();
  }
}
