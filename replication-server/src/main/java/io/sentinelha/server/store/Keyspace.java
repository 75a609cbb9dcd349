package io.sentinelha.server.store;

import io.sentinelha.server.store.arena.Arena;
import io.sentinelha.server.store.arena.PagePool;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stores the keys and values of one database. Short strings and small collections are {@link
 * RecordFormat} in an off-heap {@link Arena}; everything else is a Java object.
 *
 * <p>{@link #find} looks up a key and remembers its slot, on which {@link #put} or {@link #remove}
 * then acts. It returns a copy of a short string. It unpacks ("opens") a small collection into an
 * object, until {@link #packOldest} packs it again.
 */
public final class Keyspace extends BucketTable {
  /** This many collections stay unpacked, so that hot ones are not repacked after every command. */
  private static final int KEPT_OPEN = 32;

  private record Open(long hash, long address, HeapEntry entry) {}

  private final SipHash seed;
  private final Unpacker values;
  private final Arena arena;
  private final HeapEntries entries = new HeapEntries();
  private final ArrayDeque<Open> open = new ArrayDeque<>();
  private final ExpiringHashIndex expiringHashes = new ExpiringHashIndex();
  private long bytes;
  private boolean discarded;

  public Keyspace(SipHash seed, PagePool pages, Unpacker values) {
    this.seed = seed;
    this.values = values;
    this.arena = new Arena(pages, (from, to) -> readdress(hashAt(to), from, to));
  }

  /** Approximate bytes of all keys and values, excluding the hash table. */
  public long bytes() {
    return bytes + expiringHashes.memory();
  }

  /** Accounts for a value modified in place, given its {@link Items#memory} before the change. */
  public void modified(HeapEntry entry, long bytesBefore) {
    bytes += Items.memory(entry) - bytesBefore;
    int indexed = expiringHashes.size();
    expiringHashes.update(entry);
    if (expiringHashes.size() < indexed && find(entry.key, 0, entry.key.length) == entry) {
      open.add(new Open(foundHash(), foundAddress(), entry)); // It can be packed again.
    }
  }

  /** The number of hashes in which a field has an expiry time. */
  public int expiringHashes() {
    return expiringHashes.size();
  }

  /** The hash with the field that expired first; null if no field has expired. */
  public @Nullable HeapEntry hashWithExpiredField(long now) {
    return expiringHashes.firstDue(now);
  }

  /** Looks up a key and remembers its slot for the next operation. */
  public @Nullable Object find(byte[] key, int from, int length) {
    return find(key, from, length, ReusedArrays.NONE);
  }

  /** As {@link #find(byte[], int, int)}; a short string is copied into one of these arrays. */
  public @Nullable Object find(byte[] key, int from, int length, IntFunction<byte[]> arrays) {
    if (!locate(hash(key, from, length), key, from, length)) {
      return null;
    }
    long address = foundAddress();
    if (HeapEntries.isHeapAddress(address)) {
      return entries.get(address);
    }
    byte[] record = arena.read(address, arrays);
    return RecordFormat.is(record, RecordFormat.PACKED)
        ? openFound(arrays instanceof ReusedArrays ? record.clone() : record)
        : record;
  }

  private HeapEntry openFound(byte[] record) {
    HeapEntry entry = RecordFormat.unpack(record, values);
    long packed = foundAddress();
    readdressFound(store(entry));
    free(packed);
    return entry;
  }

  /** Updates the LRU or LFU bits of the item that was found. */
  public void access(Object item, int bits) {
    Items.access(item, bits);
    if (item instanceof byte[]) {
      RecordFormat.access(arena.page(foundAddress()), arena.start(foundAddress()), bits);
    }
  }

  /** Adds or replaces the item of the key that was looked up. A short string is copied. */
  public void put(Object item) {
    long expireAt = Items.expireAt(item);
    if (!isFound()) {
      insert(store(item), expireAt);
      return;
    }
    touch();
    long old = foundAddress();
    if (item instanceof byte[] record && arena.overwrite(old, record)) {
      replaceFound(old, expireAt);
    } else {
      replaceFound(store(item), expireAt);
      free(old);
    }
  }

  /**
   * Packs a small collection into one of the arrays, which any thread may do. The result is good
   * only for {@link #put}, and for its key, expiry time and access bits.
   */
  public static Object packed(HeapEntry entry, IntFunction<byte[]> arrays) {
    byte[] record = RecordFormat.pack(entry, arrays);
    return record == null ? entry : record;
  }

  /** Removes the item that was found. */
  public void remove() {
    long old = foundAddress();
    removeFound();
    free(old);
  }

  private long store(Object item) {
    long address;
    if (item instanceof HeapEntry entry) {
      address = entries.add(entry);
      expiringHashes.update(entry);
      open.add(new Open(foundHash(), address, entry));
    } else {
      address = arena.add((byte[]) item);
    }
    bytes += Items.memory(item);
    return address;
  }

  private void free(long address) {
    if (HeapEntries.isHeapAddress(address)) {
      bytes -= Items.memory(entries.get(address));
      expiringHashes.remove(entries.get(address));
      entries.free(address);
    } else {
      bytes -= Arena.memoryAt(address);
      arena.free(address);
    }
  }

  /** Packs the collections that were opened first. Callers must not retain any value. */
  public void packOldest() {
    while (open.size() > KEPT_OPEN) {
      pack(open.remove());
    }
  }

  /** Packs all open collections. */
  public void packAll() {
    while (!open.isEmpty()) {
      pack(open.remove());
    }
  }

  private void pack(Open one) {
    byte[] record =
        entries.find(one.address()) == one.entry()
            ? RecordFormat.pack(one.entry(), ReusedArrays.NONE)
            : null;
    if (record == null) {
      return;
    }
    readdress(one.hash(), one.address(), store(record));
    free(one.address());
  }

  /** Releases the memory once no snapshot needs it. Do not use the keyspace afterwards. */
  public void discard() {
    discarded = true;
    if (!isInSnapshot()) {
      arena.release();
    }
  }

  @Override
  public void endSnapshot() {
    super.endSnapshot();
    if (discarded) {
      arena.release();
    }
  }

  long hash(byte[] key, int from, int length) {
    return seed.hash(key, from, length);
  }

  @Override
  int prefetch(long address) {
    if (HeapEntries.isHeapAddress(address)) {
      return entries.get(address).key.length;
    }
    ByteBuffer page = arena.page(address);
    int start = arena.start(address);
    return page.get(start) + page.get(start + Arena.memoryAt(address) - 2);
  }

  @Override
  long hashAt(long address) {
    return Items.hash(stored(address), seed);
  }

  @Override
  boolean matches(long address, byte[] key, int from, int length) {
    if (HeapEntries.isHeapAddress(address)) {
      byte[] there = entries.get(address).key;
      return Arrays.equals(there, 0, there.length, key, from, from + length);
    }
    return RecordFormat.hasKey(arena.page(address), arena.start(address), key, from, length);
  }

  @Override
  long expireAt(long address) {
    return HeapEntries.isHeapAddress(address)
        ? entries.get(address).expireAt()
        : RecordFormat.expireAt(arena.page(address), arena.start(address));
  }

  @Override
  Object item(long address) {
    Object item = stored(address);
    return item instanceof byte[] record && RecordFormat.is(record, RecordFormat.PACKED)
        ? RecordFormat.unpack(record, values)
        : item;
  }

  private Object stored(long address) {
    return HeapEntries.isHeapAddress(address)
        ? entries.get(address)
        : arena.read(address, ReusedArrays.NONE);
  }
}
