package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A Redis hash. A small one is a listpack of alternating fields and values in insertion order; a
 * larger one is a {@link CollectionTable}.
 *
 * <p>Expiry times are stored apart from the fields. The hash has no clock, so it returns an expired
 * field until that is removed.
 */
public final class HashValue implements Value {

  /** The latest expiry time of a field that Redis accepts, in the year 4199. */
  public static final long MAX_EXPIRY = (1L << 46) - 1;

  private static final int OVERHEAD = 32;

  private final EncodingLimits limits;
  private @Nullable MutableListpack packed;
  private @Nullable CollectionTable table;

  /** Null unless a field has an expiry time. */
  private @Nullable FieldExpiries expiries;

  /** Whether a copy shares the listpack, which must then be copied before a write. */
  private boolean shared;

  public HashValue(EncodingLimits limits) {
    this(limits, new MutableListpack());
  }

  HashValue(EncodingLimits limits, MutableListpack packed) {
    this.limits = limits;
    this.packed = packed;
  }

  private HashValue(HashValue other) {
    limits = other.limits;
    packed = other.packed;
    table = other.table == null ? null : other.table.twin();
    expiries = other.expiries == null ? null : other.expiries.copy();
    shared = true;
  }

  /**
   * Builds a hash from an RDB listpack, which it retains.
   *
   * @throws IllegalArgumentException if the listpack is corrupt
   */
  public static HashValue ofListpack(EncodingLimits limits, byte[] encoded) {
    MutableListpack listpack = MutableListpack.decode(encoded);
    if (listpack.count() % 2 != 0) {
      throw new IllegalArgumentException("an element is missing");
    }
    HashValue hash = new HashValue(limits, listpack);
    boolean fits = hash.size() <= limits.hashEntries;
    NameFilter names = new NameFilter(hash.size());
    boolean mayRepeat = false;
    for (Cursor at = hash.cursor(); at.next(); ) {
      fits &= at.name.length() <= limits.hashValue && at.value.length() <= limits.hashValue;
      mayRepeat = mayRepeat || !names.add(at.name);
    }
    if (fits && !mayRepeat) {
      return hash;
    }
    HashValue large = new HashValue(limits, listpack);
    large.unpack();
    if (large.size() != hash.size()) {
      throw new IllegalArgumentException("duplicate field");
    }
    return fits ? hash : large;
  }

  private static byte[] pair(ElementView name, ElementView value) {
    return ItemLayout.pair(
        name.array(), name.start(), name.length(), value.array(), value.start(), value.length());
  }

  /** The listpack in RDB format; null if the hash is a table. */
  public byte @Nullable [] listpack() {
    return packed == null ? null : packed.encoded();
  }

  private CollectionTable table() {
    return Objects.requireNonNull(table);
  }

  /** Reads a field's value; returns whether the field exists. */
  public boolean get(byte[] name, int from, int length, ElementView into) {
    if (packed != null) {
      int at = packed.find(2, name, from, length);
      if (at == packed.end()) {
        return false;
      }
      packed.read(packed.next(at), into);
      return true;
    }
    byte[] pair = table().find(name, from, length);
    if (pair == null) {
      return false;
    }
    readValue(pair, into);
    return true;
  }

  private static void readName(byte[] pair, ElementView into) {
    into.set(pair, ItemLayout.PAIR.keyStart(pair), ItemLayout.PAIR.keyLength(pair));
  }

  private static void readValue(byte[] pair, ElementView into) {
    int start = ItemLayout.valueStart(pair);
    into.set(pair, start, pair.length - start);
  }

  public boolean has(byte[] name, int from, int length) {
    return packed != null
        ? packed.find(2, name, from, length) != packed.end()
        : table().find(name, from, length) != null;
  }

  public boolean has(Slice name) {
    return has(name.array(), name.start(), name.length());
  }

  public boolean put(Slice name, Slice value) {
    return put(
        name.array(), name.start(), name.length(), value.array(), value.start(), value.length());
  }

  /** Sets a field and keeps its expiry time; returns whether it is new. */
  public boolean put(
      byte[] name, int nameFrom, int nameLength, byte[] value, int valueFrom, int valueLength) {
    if (packed != null && (nameLength > limits.hashValue || valueLength > limits.hashValue)) {
      unpack();
    }
    if (packed == null) {
      return table().putPair(name, nameFrom, nameLength, value, valueFrom, valueLength);
    }
    MutableListpack listpack = writable(packed);
    int at = listpack.find(2, name, nameFrom, nameLength);
    if (at != listpack.end()) {
      listpack.replace(listpack.next(at), value, valueFrom, valueLength);
      return false;
    }
    listpack.append(name, nameFrom, nameLength);
    listpack.append(value, valueFrom, valueLength);
    if (listpack.count() / 2 > limits.hashEntries) {
      unpack();
    }
    return true;
  }

  public boolean remove(Slice name) {
    return remove(name.array(), name.start(), name.length());
  }

  /** Removes a field; returns whether it existed. */
  public boolean remove(byte[] name, int from, int length) {
    if (expiries != null) {
      persist(new Slice(name, from, length));
    }
    if (packed == null) {
      return table().remove(name, from, length) != null;
    }
    int found = packed.find(2, name, from, length);
    if (found == packed.end()) {
      return false;
    }
    int distance = found - packed.first();
    MutableListpack listpack = writable(packed);
    listpack.remove(listpack.first() + distance, 2);
    return true;
  }

  /** A field's expiry time in Unix milliseconds, or {@link Items#NEVER}. */
  public long expiryOf(Slice name) {
    return expiries == null ? Items.NEVER : expiries.get(name);
  }

  /** Sets the expiry time of an existing field, clamped to the range that Redis can load. */
  public void expireAt(Slice name, long at) {
    if (expiries == null) {
      expiries = new FieldExpiries(limits);
    }
    expiries.put(name, Math.max(1, Math.min(at, MAX_EXPIRY)));
  }

  /** Removes a field's expiry time; returns whether it had one. */
  public boolean persist(Slice name) {
    if (expiries == null || !expiries.remove(name)) {
      return false;
    }
    if (expiries.isEmpty()) {
      expiries = null;
    }
    return true;
  }

  public boolean isExpired(byte[] name, int from, int length, long now) {
    if (nextFieldExpiry() > now) {
      return false;
    }
    long at = expiryOf(new Slice(name, from, length));
    return at != Items.NEVER && at <= now;
  }

  public boolean isExpired(ElementView name, long now) {
    return isExpired(name.array(), name.start(), name.length(), now);
  }

  /** The number of fields that have not expired. */
  public long liveSize(long now) {
    return expiries == null ? size() : size() - expiries.countUpTo(now);
  }

  /** Removes the field that expires first, which must exist, and returns its name. */
  public byte[] removeNextToExpire() {
    byte[] name = Objects.requireNonNull(expiries).earliestName();
    remove(name, 0, name.length);
    return name;
  }

  @Override
  public long nextFieldExpiry() {
    return expiries == null ? NO_FIELD_EXPIRY : expiries.earliest();
  }

  private MutableListpack writable(MutableListpack listpack) {
    packed = shared ? listpack.copy() : listpack;
    shared = false;
    return packed;
  }

  private void unpack() {
    CollectionTable all = new CollectionTable(ItemLayout.PAIR, limits.hash);
    for (Cursor cursor = cursor(); cursor.next(); ) {
      all.put(pair(cursor.name, cursor.value));
    }
    table = all;
    packed = null;
    shared = false;
  }

  /** Iterates over all fields and values. The hash must not change meanwhile. */
  public final class Cursor {

    private final ElementView name = new ElementView();
    private final ElementView value = new ElementView();
    private long position = packed == null ? 0 : packed.first();

    private Cursor() {}

    /** Advances to the next pair; false at the end. */
    public boolean next() {
      if (packed != null) {
        int at = (int) position;
        if (at >= packed.end()) {
          return false;
        }
        packed.read(at, name);
        at = packed.next(at);
        packed.read(at, value);
        position = packed.next(at);
        return true;
      }
      position = table().next(position);
      if (position == TableSegment.NONE) {
        return false;
      }
      byte[] pair = table().item(position++);
      readName(pair, name);
      readValue(pair, value);
      return true;
    }

    public ElementView name() {
      return name;
    }

    public ElementView value() {
      return value;
    }
  }

  public Cursor cursor() {
    return new Cursor();
  }

  /**
   * One step of HSCAN. A listpack is returned whole.
   *
   * @param from the cursor; 0 to start
   * @param into receives a name and a value, which are valid only during the call
   * @return the next cursor; 0 at the end
   */
  public long scan(long from, long count, BiConsumer<ElementView, ElementView> into) {
    if (packed != null) {
      for (Cursor cursor = cursor(); cursor.next(); ) {
        into.accept(cursor.name, cursor.value);
      }
      return 0;
    }
    ElementView name = new ElementView();
    ElementView value = new ElementView();
    return table()
        .scan(
            from,
            count,
            pair -> {
              readName(pair, name);
              readValue(pair, value);
              into.accept(name, value);
            });
  }

  /** Reads a uniformly random pair. The hash must not be empty. */
  public void random(RandomGenerator random, ElementView name, ElementView value) {
    if (packed != null) {
      int at = packed.at(2 * random.nextInt(packed.count() / 2));
      packed.read(at, name);
      packed.read(packed.next(at), value);
    } else {
      byte[] pair = table().random(random);
      readName(pair, name);
      readValue(pair, value);
    }
  }

  @Override
  public ValueType type() {
    return ValueType.HASH;
  }

  @Override
  public String encoding() {
    if (packed == null) {
      return "hashtable";
    }
    return expiries == null ? "listpack" : "listpackex";
  }

  @Override
  public long memory() {
    return OVERHEAD
        + (expiries == null ? 0 : expiries.memory())
        + (packed != null ? MutableListpack.OVERHEAD + packed.capacity() : table().memory());
  }

  @Override
  public long largestElement() {
    return table == null ? memory() : table.largestItem();
  }

  @Override
  public long size() {
    return packed != null ? packed.count() / 2 : table().size();
  }

  @Override
  public HashValue copy() {
    shared = true;
    return new HashValue(this);
  }

  @Override
  public int packedLength() {
    return expiries == null ? PackedEncoding.length(packed) : NOT_PACKED;
  }

  @Override
  public void pack(byte[] into, int at) {
    PackedEncoding.HASH.write(Objects.requireNonNull(packed), into, at);
  }
}
