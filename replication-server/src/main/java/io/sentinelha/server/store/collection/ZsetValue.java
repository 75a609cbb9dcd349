package io.sentinelha.server.store.collection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import java.util.Objects;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A Redis sorted set, ordered by score and then by member bytes. A small one is a {@link
 * PackedZset}, a larger one an {@link IndexedZset}.
 */
public final class ZsetValue implements Value {

  private static final int OVERHEAD = 40;
  private static final long MAX_INTEGER_SCORE = Long.MAX_VALUE / 2;

  private final EncodingLimits limits;
  private final ElementView scratch = new ElementView();
  private @Nullable PackedZset packed;
  private @Nullable IndexedZset indexed;

  /** Whether a copy shares the packed encoding, which must then be copied before a write. */
  private boolean shared;

  public ZsetValue(EncodingLimits limits) {
    this(limits, new PackedZset());
  }

  ZsetValue(EncodingLimits limits, PackedZset packed) {
    this.limits = limits;
    this.packed = packed;
  }

  private ZsetValue(ZsetValue other) {
    limits = other.limits;
    packed = other.packed;
    indexed = other.indexed == null ? null : other.indexed.copy();
    shared = true;
  }

  private IndexedZset indexed() {
    return Objects.requireNonNull(indexed);
  }

  /** The members and scores as an RDB listpack; null for a large set. */
  public byte @Nullable [] listpack() {
    if (packed == null) {
      return null;
    }
    MutableListpack row = new MutableListpack();
    for (Cursor cursor = cursor(0, false); cursor.next(); ) {
      ElementView member = cursor.member();
      row.append(member.array(), member.start(), member.length());
      byte[] text = storedText(cursor.score());
      row.append(text, 0, text.length);
    }
    return row.encoded();
  }

  /** A score as Redis stores it: in a listpack, integers have no exponent. */
  public byte[] storedText(double score) {
    boolean whole = packed != null && Math.abs(score) <= MAX_INTEGER_SCORE && score == (long) score;
    return (whole ? Long.toString((long) score) : DoubleFormat.format(score)).getBytes(ISO_8859_1);
  }

  /** The score of a member; NaN if it is not there. */
  public double score(byte[] member, int from, int length) {
    if (packed == null) {
      return indexed().score(member, from, length);
    }
    int index = packed.members.indexOf(member, from, length);
    return index < 0 ? Double.NaN : packed.score(index);
  }

  public double score(Slice member) {
    return score(member.array(), member.start(), member.length());
  }

  public boolean put(double score, Slice member) {
    return put(score, member.array(), member.start(), member.length());
  }

  /** Sets a member's score, which must not be NaN; returns whether the member is new. */
  public boolean put(double score, byte[] member, int from, int length) {
    if (Double.isNaN(score)) {
      throw new IllegalArgumentException("the score is NaN");
    }
    if (packed == null) {
      return indexed().put(score, member, from, length);
    }
    int index = packed.members.indexOf(member, from, length);
    if (index < 0 && (packed.size() >= limits.zsetEntries || length > limits.zsetValue)) {
      unpack(packed);
      return indexed().put(score, member, from, length);
    }
    if (index >= 0 && packed.score(index) == score) {
      return false;
    }
    PackedZset small = writable(packed);
    if (index >= 0) {
      small.remove(index);
    }
    small.add(score, member, from, length, scratch);
    return index < 0;
  }

  /** Removes a member; returns whether it was there. */
  public boolean remove(byte[] member, int from, int length) {
    if (packed == null) {
      return indexed().remove(member, from, length);
    }
    int index = packed.members.indexOf(member, from, length);
    if (index >= 0) {
      writable(packed).remove(index);
    }
    return index >= 0;
  }

  private PackedZset writable(PackedZset small) {
    packed = shared ? small.copy() : small;
    shared = false;
    return packed;
  }

  private void unpack(PackedZset small) {
    IndexedZset large = new IndexedZset(limits.hash);
    for (Cursor cursor = cursor(0, false); cursor.next(); ) {
      ElementView member = cursor.member();
      large.put(cursor.score(), member.array(), member.start(), member.length());
    }
    if (large.size() != small.size()) {
      throw new IllegalStateException(small.size() + " members became " + large.size());
    }
    adopt(large);
  }

  /** Replaces the content. */
  void adopt(IndexedZset large) {
    indexed = large;
    packed = null;
    shared = false;
  }

  /** Converts to the large encoding regardless of size. */
  public void convertToLarge() {
    if (packed != null) {
      unpack(packed);
    }
  }

  /** Returns an equal value in the packed encoding if it fits, otherwise this one. */
  public ZsetValue compacted() {
    if (packed != null || size() > limits.zsetEntries) {
      return this;
    }
    ZsetValue small = new ZsetValue(limits);
    for (Cursor cursor = cursor(0, false); cursor.next(); ) {
      small.put(cursor.score(), cursor.member().slice());
      if (small.packed == null) {
        return this;
      }
    }
    return small;
  }

  /** The member's rank; -1 if it is missing. */
  public long rank(byte[] member, int from, int length) {
    return packed != null
        ? packed.members.indexOf(member, from, length)
        : indexed().rank(member, from, length);
  }

  /** Counts members with a lower score, or with {@code orEqual} a lower or equal one. */
  public long below(double score, boolean orEqual) {
    return packed != null ? packed.below(score, orEqual) : indexed().ranking.below(score, orEqual);
  }

  /**
   * Counts consecutive members from rank {@code first} on that sort before, or equal, the given
   * bytes. Assumes that all scores are equal.
   */
  public long belowText(long first, Slice text, boolean orEqual) {
    byte[] array = text.array();
    if (packed != null) {
      return packed.belowText(
          (int) first, array, text.start(), text.length(), orEqual, new ElementView());
    }
    return indexed().ranking.belowText(array, text.start(), text.length(), orEqual) - first;
  }

  /** Iterates in either direction. The set must not change meanwhile. */
  public final class Cursor {

    private final ElementView member = new ElementView();
    private final boolean backwards;
    private final RankTree.@Nullable Cursor items;
    private double score;
    private long left;
    private int index;
    private int at;

    private Cursor(long from, boolean backwards) {
      this.backwards = backwards;
      left = backwards ? from + 1 : size() - from;
      if (packed != null) {
        items = null;
        index = (int) from;
        at = left > 0 ? packed.members.at((int) from) : 0;
      } else {
        items = indexed().ranking.cursor(from, backwards);
      }
    }

    /** Advances to the next member; false at the end. */
    public boolean next() {
      if (left <= 0) {
        return false;
      }
      left--;
      if (items != null) {
        byte[] item = items.next();
        member.set(item, ItemLayout.SCORE, item.length - ItemLayout.SCORE);
        score = ItemLayout.score(item);
        return true;
      }
      if (packed == null) {
        throw new IllegalStateException("the sorted set changed during iteration");
      }
      MutableListpack row = packed.members;
      row.read(at, member);
      if (backwards) {
        score = packed.score(index--);
        at = left > 0 ? row.previous(at) : at;
      } else {
        score = packed.score(index++);
        at = row.next(at);
      }
      return true;
    }

    public ElementView member() {
      return member;
    }

    public double score() {
      return score;
    }
  }

  /** A cursor whose first member has the rank {@code from}. */
  public Cursor cursor(long from, boolean backwards) {
    return new Cursor(from, backwards);
  }

  /**
   * One step of ZSCAN. A packed set is returned whole.
   *
   * @param from the cursor; 0 to start
   * @param into receives a member, which is valid only during the call, and its score
   * @return the next cursor; 0 at the end
   */
  public long scan(long from, long count, ObjDoubleConsumer<ElementView> into) {
    if (packed != null) {
      for (Cursor cursor = cursor(0, false); cursor.next(); ) {
        into.accept(cursor.member, cursor.score);
      }
      return 0;
    }
    return indexed().scan(from, count, into);
  }

  @Override
  public ValueType type() {
    return ValueType.ZSET;
  }

  @Override
  public String encoding() {
    return packed != null ? "listpack" : "skiplist";
  }

  @Override
  public long memory() {
    return OVERHEAD + (packed != null ? packed.memory() : indexed().memory());
  }

  @Override
  public long largestElement() {
    return indexed == null ? memory() : indexed.largestItem();
  }

  @Override
  public long size() {
    return packed != null ? packed.size() : indexed().size();
  }

  @Override
  public ZsetValue copy() {
    shared = true;
    return new ZsetValue(this);
  }

  @Override
  public int packedLength() {
    return packed == null ? NOT_PACKED : packed.packedLength();
  }

  @Override
  public void pack(byte[] into, int at) {
    Objects.requireNonNull(packed).pack(into, at);
  }
}
