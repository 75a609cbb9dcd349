package io.sentinelha.server.store.stream;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map stored in chunks of up to 64 keys. A snapshot takes constant time, because both maps
 * share the chunks and copy one before modifying it.
 */
final class CopyOnWriteSortedMap<K, V> {

  private static final int CHUNK = 64;
  private static final Chunk[] NONE = {};

  private static final class Chunk {
    final @Nullable Object[] keys;
    final @Nullable Object[] values;
    int size;
    final Object owner;

    Chunk(@Nullable Object[] keys, @Nullable Object[] values, int size, Object owner) {
      this.keys = keys;
      this.values = values;
      this.size = size;
      this.owner = owner;
    }

    Chunk(Object owner) {
      this(new Object[CHUNK], new Object[CHUNK], 0, owner);
    }

    Chunk copy(Object forOwner) {
      return new Chunk(keys.clone(), values.clone(), size, forOwner);
    }

    void insert(int at, Object key, Object value) {
      System.arraycopy(keys, at, keys, at + 1, size - at);
      System.arraycopy(values, at, values, at + 1, size - at);
      keys[at] = key;
      values[at] = value;
      size++;
    }

    void delete(int at) {
      size--;
      System.arraycopy(keys, at + 1, keys, at, size - at);
      System.arraycopy(values, at + 1, values, at, size - at);
      keys[size] = null;
      values[size] = null;
    }

    /** Moves the upper half into a new chunk. */
    Chunk split() {
      int half = size / 2;
      Chunk upper = new Chunk(owner);
      upper.size = size - half;
      System.arraycopy(keys, half, upper.keys, 0, upper.size);
      System.arraycopy(values, half, upper.values, 0, upper.size);
      Arrays.fill(keys, half, size, null);
      Arrays.fill(values, half, size, null);
      size = half;
      return upper;
    }
  }

  /** A cursor, valid until the map changes. It points at a key unless {@link #isEnd}. */
  final class Place implements Iterator<V> {
    private int chunk;
    private int index;

    private Place(int chunk, int index) {
      this.chunk = chunk;
      this.index = index;
    }

    boolean isEnd() {
      return chunk < 0 || chunk >= count;
    }

    K key() {
      return keyAt(chunks[chunk], index);
    }

    V value() {
      return valueAt(chunks[chunk], index);
    }

    @Override
    public boolean hasNext() {
      return !isEnd();
    }

    /** Returns the value here, and moves on. */
    @Override
    public V next() {
      if (isEnd()) {
        throw new NoSuchElementException();
      }
      V value = value();
      if (++index >= chunks[chunk].size) {
        chunk++;
        index = 0;
      }
      return value;
    }

    void previous() {
      index--;
      if (index < 0) {
        chunk--;
        index = chunk < 0 ? 0 : chunks[chunk].size - 1;
      }
    }
  }

  private final Comparator<? super K> order;
  private Object owner = new Object();
  private Chunk[] chunks = NONE;
  private boolean ownsChunks = true;
  private int count;
  private int size;

  CopyOnWriteSortedMap(Comparator<? super K> order) {
    this.order = order;
  }

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** An independent copy of the map. The values themselves are shared. */
  CopyOnWriteSortedMap<K, V> snapshot() {
    CopyOnWriteSortedMap<K, V> copy = new CopyOnWriteSortedMap<>(order);
    copy.chunks = chunks;
    copy.count = count;
    copy.size = size;
    copy.ownsChunks = false;
    ownsChunks = false;
    owner = new Object();
    return copy;
  }

  @Nullable V get(K key) {
    int c = chunkFor(key);
    if (c < 0) {
      return null;
    }
    int i = search(chunks[c], key);
    return i < 0 ? null : valueAt(chunks[c], i);
  }

  /** Returns the previous value, if any. */
  @Nullable V put(K key, V value) {
    ownChunks();
    int c = chunkFor(key);
    if (c < 0) {
      if (count == 0) {
        addChunk(0, new Chunk(owner));
      }
      c = 0;
    }
    Chunk chunk = writable(c);
    int i = search(chunk, key);
    if (i >= 0) {
      V old = valueAt(chunk, i);
      chunk.values[i] = value;
      return old;
    }
    insert(c, chunk, -i - 1, key, value);
    size++;
    return null;
  }

  private void insert(int c, Chunk chunk, int at, K key, V value) {
    if (chunk.size < CHUNK) {
      chunk.insert(at, key, value);
    } else if (at == CHUNK && c == count - 1) {
      // Keys mostly arrive in order, and starting a new chunk keeps the others full.
      Chunk next = new Chunk(owner);
      next.insert(0, key, value);
      addChunk(count, next);
    } else {
      Chunk upper = chunk.split();
      addChunk(c + 1, upper);
      if (at > chunk.size) {
        upper.insert(at - chunk.size, key, value);
      } else {
        chunk.insert(at, key, value);
      }
    }
  }

  @Nullable V remove(K key) {
    int c = chunkFor(key);
    if (c < 0) {
      return null;
    }
    int i = search(chunks[c], key);
    if (i < 0) {
      return null;
    }
    ownChunks();
    Chunk chunk = writable(c);
    V old = valueAt(chunk, i);
    chunk.delete(i);
    size--;
    if (chunk.size == 0) {
      count--;
      System.arraycopy(chunks, c + 1, chunks, c, count - c);
      chunks[count] = null;
    }
    return old;
  }

  /** The values in key order. The map must not change during an iteration. */
  Iterable<V> values() {
    return this::first;
  }

  /** Like {@link #values}, from a key on. */
  Iterable<V> valuesFrom(K key) {
    return () -> ceiling(key);
  }

  Place first() {
    return new Place(0, 0);
  }

  Place last() {
    return new Place(count - 1, count == 0 ? 0 : chunks[count - 1].size - 1);
  }

  Place ceiling(K key) {
    int c = chunkFor(key);
    if (c < 0) {
      return first();
    }
    int i = search(chunks[c], key);
    int at = i >= 0 ? i : -i - 1;
    return at < chunks[c].size ? new Place(c, at) : new Place(c + 1, 0);
  }

  Place floor(K key) {
    int c = chunkFor(key);
    if (c < 0) {
      return new Place(-1, 0);
    }
    int i = search(chunks[c], key);
    return new Place(c, i >= 0 ? i : -i - 2);
  }

  /** The last chunk whose first key is at most this key; -1 if there is none. */
  private int chunkFor(K key) {
    int low = 0;
    int high = count - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (order.compare(keyAt(chunks[middle], 0), key) <= 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  @SuppressWarnings("unchecked") // Only keys of type K are put in.
  private int search(Chunk chunk, K key) {
    return Arrays.binarySearch(chunk.keys, 0, chunk.size, key, (Comparator<Object>) order);
  }

  private void ownChunks() {
    if (!ownsChunks) {
      chunks = Arrays.copyOf(chunks, chunks.length);
      ownsChunks = true;
    }
  }

  @SuppressWarnings("ReferenceEquality") // An owner token has only an identity.
  private Chunk writable(int c) {
    Chunk chunk = chunks[c];
    if (chunk.owner != owner) {
      chunk = chunk.copy(owner);
      chunks[c] = chunk;
    }
    return chunk;
  }

  private void addChunk(int at, Chunk chunk) {
    if (count == chunks.length) {
      chunks = Arrays.copyOf(chunks, Math.max(4, count + count / 2));
    }
    System.arraycopy(chunks, at, chunks, at + 1, count - at);
    chunks[at] = chunk;
    count++;
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // Only K and V are put in; below size, none is null.
  private K keyAt(Chunk chunk, int index) {
    return (K) chunk.keys[index];
  }

  @SuppressWarnings({"unchecked", "NullAway"})
  private V valueAt(Chunk chunk, int index) {
    return (V) chunk.values[index];
  }
}
