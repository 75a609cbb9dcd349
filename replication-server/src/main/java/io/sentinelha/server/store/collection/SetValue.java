package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.DecimalLongs;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A Redis set. It is an {@link IntSet} while it holds few members, all integers; otherwise a
 * listpack while small, then a {@link CollectionTable}. Clients see the last two as {@code
 * hashtable}.
 */
public final class SetValue implements Value {

  private static final int OVERHEAD = 32;
  private static final int PACKED_MEMBERS = 64;
  private static final int PACKED_LENGTH = 64;

  private final EncodingLimits limits;
  private @Nullable IntSet numbers;
  private @Nullable MutableListpack packed;
  private @Nullable CollectionTable table;

  /** Whether a copy shares the intset or listpack, which must then be copied before a write. */
  private boolean shared;

  public SetValue(EncodingLimits limits) {
    this(limits, new IntSet());
  }

  SetValue(EncodingLimits limits, MutableListpack packed) {
    this.limits = limits;
    this.packed = packed;
  }

  SetValue(EncodingLimits limits, IntSet numbers) {
    this.limits = limits;
    this.numbers = numbers;
  }

  private SetValue(SetValue other) {
    limits = other.limits;
    numbers = other.numbers;
    packed = other.packed;
    table = other.table == null ? null : other.table.twin();
    shared = true;
  }

  /** Builds a set from an RDB intset; throws {@link IllegalArgumentException} if it is corrupt. */
  public static SetValue ofIntset(EncodingLimits limits, byte[] encoded) {
    SetValue set = new SetValue(limits, IntSet.decode(encoded));
    if (set.size() > limits.setIntegers) {
      set.convertFromIntset();
    }
    return set;
  }

  /** The intset in RDB format; null for other encodings. */
  public byte @Nullable [] intset() {
    return numbers == null ? null : numbers.encoded();
  }

  private CollectionTable table() {
    return Objects.requireNonNull(table);
  }

  public boolean has(byte[] member, int from, int length) {
    if (numbers != null) {
      return DecimalLongs.isNumber(member, from, length)
          && numbers.has(DecimalLongs.parse(member, from, length));
    }
    return packed != null
        ? packed.find(1, member, from, length) != packed.end()
        : table().find(member, from, length) != null;
  }

  public boolean has(ElementView member) {
    return has(member.array(), member.start(), member.length());
  }

  public boolean add(Slice member) {
    return add(member.array(), member.start(), member.length());
  }

  public boolean add(ElementView member) {
    return add(member.array(), member.start(), member.length());
  }

  /** Adds a member; returns whether it is new. */
  public boolean add(byte[] member, int from, int length) {
    if (numbers != null) {
      if (DecimalLongs.isNumber(member, from, length)) {
        return addNumber(numbers, DecimalLongs.parse(member, from, length));
      }
      convertFromIntset();
    }
    if (packed != null) {
      if (packed.find(1, member, from, length) != packed.end()) {
        return false;
      }
      if (packed.count() < PACKED_MEMBERS && length <= PACKED_LENGTH) {
        writable(packed).append(member, from, length);
        return true;
      }
      toTable();
    }
    byte[] item = Allocations.copyOfRange(member, from, from + length);
    return table().put(item) == null;
  }

  private boolean addNumber(IntSet set, long value) {
    if (set.has(value)) {
      return false;
    }
    IntSet copy = writable(set);
    copy.add(value);
    if (copy.count() > limits.setIntegers) {
      convertFromIntset();
    }
    return true;
  }

  /** Removes a member; returns whether it was there. */
  public boolean remove(byte[] member, int from, int length) {
    if (numbers != null) {
      return DecimalLongs.isNumber(member, from, length)
          && numbers.has(DecimalLongs.parse(member, from, length))
          && writable(numbers).remove(DecimalLongs.parse(member, from, length));
    }
    if (packed == null) {
      return table().remove(member, from, length) != null;
    }
    int found = packed.find(1, member, from, length);
    if (found == packed.end()) {
      return false;
    }
    int distance = found - packed.first();
    MutableListpack listpack = writable(packed);
    listpack.remove(listpack.first() + distance, 1);
    return true;
  }

  private MutableListpack writable(MutableListpack listpack) {
    packed = shared ? listpack.copy() : listpack;
    shared = false;
    return packed;
  }

  private IntSet writable(IntSet set) {
    numbers = shared ? set.copy() : set;
    shared = false;
    return numbers;
  }

  /** Converts the intset to an encoding that can hold any string. */
  private void convertFromIntset() {
    if (size() > PACKED_MEMBERS) {
      toTable();
      return;
    }
    MutableListpack listpack = new MutableListpack();
    for (Cursor cursor = cursor(); cursor.next(); ) {
      ElementView member = cursor.member;
      listpack.append(member.array(), member.start(), member.length());
    }
    packed = listpack;
    numbers = null;
    shared = false;
  }

  private void toTable() {
    CollectionTable all = new CollectionTable(ItemLayout.MEMBER, limits.hash);
    for (Cursor cursor = cursor(); cursor.next(); ) {
      all.put(cursor.member.toArray());
    }
    table = all;
    packed = null;
    numbers = null;
    shared = false;
  }

  /** Iterates over all members. The set must not change meanwhile. */
  public final class Cursor {

    private final ElementView member = new ElementView();
    private long position = packed == null ? 0 : packed.first();

    private Cursor() {}

    /** Advances to the next member; false at the end. */
    public boolean next() {
      if (numbers != null) {
        if (position >= numbers.count()) {
          return false;
        }
        member.set(numbers.get((int) position++));
        return true;
      }
      if (packed != null) {
        int at = (int) position;
        if (at >= packed.end()) {
          return false;
        }
        packed.read(at, member);
        position = packed.next(at);
        return true;
      }
      position = table().next(position);
      if (position == TableSegment.NONE) {
        return false;
      }
      byte[] item = table().item(position++);
      member.set(item, 0, item.length);
      return true;
    }

    public ElementView member() {
      return member;
    }
  }

  public Cursor cursor() {
    return new Cursor();
  }

  /**
   * One step of SSCAN. A small set is returned whole.
   *
   * @param from the cursor; 0 to start
   * @param into its argument is valid only during the call
   * @return the next cursor; 0 at the end
   */
  public long scan(long from, long count, Consumer<ElementView> into) {
    if (table == null) {
      for (Cursor cursor = cursor(); cursor.next(); ) {
        into.accept(cursor.member);
      }
      return 0;
    }
    ElementView member = new ElementView();
    return table.scan(
        from,
        count,
        item -> {
          member.set(item, 0, item.length);
          into.accept(member);
        });
  }

  /** Reads a uniformly random member. The set must not be empty. */
  public void random(RandomGenerator random, ElementView into) {
    if (numbers != null) {
      into.set(numbers.get(random.nextInt(numbers.count())));
    } else if (packed != null) {
      packed.read(packed.at(random.nextInt(packed.count())), into);
    } else {
      byte[] item = table().random(random);
      into.set(item, 0, item.length);
    }
  }

  @Override
  public ValueType type() {
    return ValueType.SET;
  }

  @Override
  public String encoding() {
    return numbers != null ? "intset" : "hashtable";
  }

  @Override
  public long memory() {
    if (numbers != null) {
      return OVERHEAD + 40L + numbers.capacity();
    }
    return OVERHEAD
        + (packed != null ? MutableListpack.OVERHEAD + packed.capacity() : table().memory());
  }

  @Override
  public long largestElement() {
    return table == null ? memory() : table.largestItem();
  }

  @Override
  public long size() {
    return numbers != null ? numbers.count() : packed != null ? packed.count() : table().size();
  }

  @Override
  public SetValue copy() {
    shared = true;
    return new SetValue(this);
  }

  @Override
  public int packedLength() {
    return numbers != null ? numbers.packedLength() : PackedEncoding.length(packed);
  }

  @Override
  public void pack(byte[] into, int at) {
    if (numbers != null) {
      numbers.pack(into, at);
    } else {
      PackedEncoding.SET.write(Objects.requireNonNull(packed), into, at);
    }
  }
}
