package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Keyspace;
import io.sentinelha.server.store.PrefetchBatch;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive items and {@link RdbEntry} objects of an RDB file. The records of small values lie in
 * one reusable array, because collecting them as garbage would slow a load down.
 */
public final class RdbBatch {

  private static final int CAPACITY = 256;

  private final byte[] records = new byte[64 << 10];

  /** Where each record begins, and then where the last one ends. An object takes no bytes. */
  private final int[] starts = new int[CAPACITY + 1];

  private final int[] keyStarts = new int[CAPACITY];
  private final int[] keyLengths = new int[CAPACITY];
  private final @Nullable Object[] objects = new Object[CAPACITY];
  private final long[] idleSeconds = new long[CAPACITY];
  private final int[] frequencies = new int[CAPACITY];
  private int size;

  public int size() {
    return size;
  }

  boolean isFull() {
    return size == CAPACITY || records.length - starts[size] < Items.LARGEST_RECORD;
  }

  void add(RdbEntry entry) {
    add(entry, RdbEntry.UNKNOWN, RdbEntry.UNKNOWN);
  }

  /** Adds an item with its LRU idle time and its LFU counter. A record is copied. */
  public void add(Object item, long idle, int frequency) {
    int end = starts[size];
    if (item instanceof byte[] record) {
      Slice key = Items.keySlice(record);
      keyStarts[size] = end + key.start();
      keyLengths[size] = key.length();
      System.arraycopy(record, 0, records, end, record.length);
      end += record.length;
    } else {
      objects[size] = item;
    }
    idleSeconds[size] = idle;
    frequencies[size] = frequency;
    starts[++size] = end;
  }

  /** An entry, or what {@link Keyspace#put} accepts. A record is copied into one of the arrays. */
  public Object get(int index, IntFunction<byte[]> arrays) {
    Object object = objects[index];
    if (object != null) {
      return object;
    }
    byte[] record = arrays.apply(starts[index + 1] - starts[index]);
    System.arraycopy(records, starts[index], record, 0, record.length);
    return record;
  }

  /** May be {@link RdbEntry#UNKNOWN}. */
  public long idleSeconds(int index) {
    return idleSeconds[index];
  }

  /** May be {@link RdbEntry#UNKNOWN}. */
  public int frequency(int index) {
    return frequencies[index];
  }

  /** Prefetches for inserting the next {@link PrefetchBatch#CAPACITY} items. */
  public void prefetch(int from, PrefetchBatch keys, Keyspace table) {
    for (int i = from; i < Math.min(size, from + PrefetchBatch.CAPACITY); i++) {
      if (objects[i] == null) {
        keys.add(keyStarts[i], keyLengths[i]);
      }
    }
    keys.prefetchInserts(table, records);
  }

  /** Returns this batch, empty. */
  public RdbBatch clear() {
    Arrays.fill(objects, 0, size, null);
    size = 0;
    return this;
  }
}
