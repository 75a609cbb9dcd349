package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.packed.ListpackEntry;
import java.util.List;

/** A Redis list, stored like a quicklist: a sequence of listpack chunks of a few kilobytes. */
public final class ListValue implements Value {

  private static final int OVERHEAD = 56;

  /** The most to preallocate for a new chunk: the default chunk size. */
  private static final int MAX_PREALLOCATION = 8 << 10;

  private final EncodingLimits limits;
  private final ListChunks nodes;
  private long size;

  public ListValue(EncodingLimits limits) {
    this.limits = limits;
    this.nodes = new ListChunks();
  }

  ListValue(EncodingLimits limits, MutableListpack only) {
    this(limits);
    nodes.insert(0, only);
    size = only.count();
  }

  private ListValue(ListValue other) {
    limits = other.limits;
    nodes = other.nodes.copy();
    size = other.size;
  }

  /**
   * Appends the elements of an RDB listpack, retaining it as a chunk if it is small enough.
   *
   * @throws IllegalArgumentException if the listpack is corrupt
   */
  public ListValue addListpack(byte[] encoded) {
    MutableListpack chunk = MutableListpack.decode(encoded);
    if (chunk.count() > 0 && limits.fitsNode(chunk.count(), chunk.size() + MutableListpack.FRAME)) {
      nodes.insert(nodes.count(), chunk);
      size += chunk.count();
      return this;
    }
    ElementView element = new ElementView();
    for (int at = chunk.first(); at < chunk.end(); at = chunk.next(at)) {
      chunk.read(at, element);
      push(true, element.slice());
    }
    return this;
  }

  /** How many chunks there are. */
  public int nodes() {
    return nodes.count();
  }

  /** A chunk as an RDB listpack. */
  public byte[] listpack(int node) {
    return nodes.get(node).encoded();
  }

  /** Like {@link #listpack}, in parts and without copying. */
  public List<Slice> listpackParts(int node) {
    return nodes.get(node).encodedParts();
  }

  public int nodeBytes(int node) {
    return nodes.get(node).size();
  }

  /** Adds an element at the tail, or at the head. */
  public void push(boolean tail, byte[] text, int from, int length) {
    if (nodes.count() == 0) {
      nodes.insert(0, new MutableListpack());
    }
    int end = tail ? nodes.count() - 1 : 0;
    MutableListpack chunk = nodes.get(end);
    if (chunk.count() > 0 && !fits(chunk, text, from, length)) {
      nodes.trim(end);
      // A list that filled one chunk will probably fill the next, so preallocate it.
      int capacity = Math.min((chunk.size() + 7) & ~7, MAX_PREALLOCATION);
      end = tail ? nodes.count() : 0;
      nodes.insert(end, new MutableListpack(capacity, !tail));
    }
    chunk = nodes.writable(end);
    chunk.insert(tail ? chunk.end() : chunk.first(), text, from, length);
    nodes.changed(chunk);
    size++;
  }

  public void push(boolean tail, Slice element) {
    push(tail, element.array(), element.start(), element.length());
  }

  private boolean fits(MutableListpack chunk, byte[] text, int from, int length) {
    return limits.fitsNode(
        chunk.count() + 1,
        chunk.size() + MutableListpack.FRAME + ListpackEntry.size(text, from, length));
  }

  /** Removes the element at the tail, or at the head, and reads it. There must be one. */
  public void pop(boolean tail, ElementView into) {
    int end = tail ? nodes.count() - 1 : 0;
    MutableListpack chunk = nodes.writable(end);
    int at = tail ? chunk.previous(chunk.end()) : chunk.first();
    chunk.read(at, into);
    chunk.remove(at, 1);
    nodes.changed(chunk);
    if (chunk.count() == 0) {
      nodes.remove(end);
    }
    size--;
  }

  /** Reads the element with an index, which must be there. */
  public void get(long index, ElementView into) {
    int node = nodes.find(index, size);
    MutableListpack chunk = nodes.get(node);
    chunk.read(chunk.at(nodes.foundIndex()), into);
  }

  /** Replaces the element with an index, which must be there. */
  public void set(long index, Slice element) {
    int node = nodes.find(index, size);
    MutableListpack chunk = nodes.writable(node);
    int at = chunk.at(nodes.foundIndex());
    int more =
        ListpackEntry.size(element.array(), element.start(), element.length())
            - (chunk.next(at) - at);
    if (chunk.count() == 1
        || more <= 0
        || limits.fitsNode(chunk.count(), chunk.size() + MutableListpack.FRAME + more)) {
      chunk.replace(at, element.array(), element.start(), element.length());
      nodes.changed(chunk);
      return;
    }
    chunk.remove(at, 1);
    nodes.changed(chunk);
    size--;
    insert(index, element);
  }

  /** Inserts an element before the given index. */
  public void insert(long index, Slice element) {
    if (index == 0 || index == size) {
      push(index != 0, element);
      return;
    }
    int node = nodes.find(index, size);
    int inside = nodes.foundIndex();
    MutableListpack chunk = nodes.writable(node);
    if (!fits(chunk, element.array(), element.start(), element.length())) {
      if (inside > 0) {
        MutableListpack tail = chunk.cut(chunk.at(inside));
        nodes.changed(chunk);
        nodes.insert(node + 1, tail);
        if (!fits(chunk, element.array(), element.start(), element.length())) {
          nodes.insert(++node, new MutableListpack());
          inside = 0;
        }
      } else if (fits(nodes.get(node - 1), element.array(), element.start(), element.length())) {
        inside = nodes.get(--node).count();
      } else {
        nodes.insert(node, new MutableListpack());
      }
      chunk = nodes.writable(node);
    }
    chunk.insert(chunk.at(inside), element.array(), element.start(), element.length());
    nodes.changed(chunk);
    size++;
  }

  /**
   * Implements LREM.
   *
   * @param limit the maximum to remove, from the head; from the tail if negative; 0 for all
   * @return the number removed
   */
  public long remove(Slice text, long limit) {
    boolean all = limit == 0 || limit == Long.MIN_VALUE; // The latter has no absolute value.
    long left = all ? Long.MAX_VALUE : Math.abs(limit);
    long before = size;
    boolean backwards = limit < 0;
    int node = backwards ? nodes.count() - 1 : 0;
    while (left > 0 && node >= 0 && node < nodes.count()) {
      int removed = removeIn(node, text, (int) Math.min(left, Integer.MAX_VALUE), backwards);
      left -= removed;
      size -= removed;
      boolean gone = removed > 0 && nodes.dropOrMerge(node, limits);
      node = backwards ? node - 1 : gone ? node : node + 1;
    }
    return before - size;
  }

  private int removeIn(int node, Slice text, int limit, boolean backwards) {
    MutableListpack chunk = nodes.get(node);
    int there = chunk.find(1, text.array(), text.start(), text.length());
    if (there == chunk.end()) {
      return 0;
    }
    chunk = nodes.writable(node);
    int removed = 0;
    int at = backwards ? chunk.end() : chunk.first();
    while (removed < limit && (backwards ? at > chunk.first() : at < chunk.end())) {
      if (backwards) {
        at = chunk.previous(at);
      }
      if (chunk.is(at, text.array(), text.start(), text.length())) {
        at = chunk.remove(at, 1);
        removed++;
      } else if (!backwards) {
        at = chunk.next(at);
      }
    }
    nodes.changed(chunk);
    return removed;
  }

  /** Removes elements from the head or the tail. The list must have that many. */
  public void drop(boolean tail, long count) {
    long left = count;
    while (left > 0) {
      int end = tail ? nodes.count() - 1 : 0;
      int there = nodes.get(end).count();
      if (there <= left) {
        nodes.remove(end);
        left -= there;
      } else {
        MutableListpack chunk = nodes.writable(end);
        chunk.remove(tail ? chunk.at(there - (int) left) : chunk.first(), (int) left);
        nodes.changed(chunk);
        left = 0;
      }
    }
    size -= count;
  }

  /** Iterates in either direction. The list must not change meanwhile. */
  public final class Cursor {

    private final ElementView element = new ElementView();
    private final boolean backwards;
    private long left;
    private int node;
    private int at;

    private Cursor(long from, boolean backwards) {
      this.backwards = backwards;
      this.left = backwards ? from + 1 : size - from;
      if (left > 0) {
        node = nodes.find(from, size);
        MutableListpack chunk = nodes.get(node);
        at = chunk.at(nodes.foundIndex());
        if (backwards) {
          at = chunk.next(at);
        }
      }
    }

    /** Advances to the next element; false at the end. */
    public boolean next() {
      if (left <= 0) {
        return false;
      }
      left--;
      MutableListpack chunk = nodes.get(node);
      if (backwards) {
        if (at == chunk.first()) {
          chunk = enter(--node);
          at = chunk.end();
        }
        at = chunk.previous(at);
        chunk.read(at, element);
      } else {
        if (at == chunk.end()) {
          chunk = enter(++node);
          at = chunk.first();
        }
        chunk.read(at, element);
        at = chunk.next(at);
      }
      return true;
    }

    /** An element can take two bytes, far less than any object that the caller keeps for it. */
    private MutableListpack enter(int index) {
      MutableListpack chunk = nodes.get(index);
      Allocations.count(2L * Long.BYTES * chunk.count());
      return chunk;
    }

    public ElementView element() {
      return element;
    }
  }

  /** A cursor whose first element has the index {@code from}. */
  public Cursor cursor(long from, boolean backwards) {
    return new Cursor(from, backwards);
  }

  @Override
  public ValueType type() {
    return ValueType.LIST;
  }

  @Override
  public String encoding() {
    return "quicklist";
  }

  @Override
  public long memory() {
    return OVERHEAD + nodes.memory();
  }

  @Override
  public long largestElement() {
    return nodes.largestChunk();
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public ListValue copy() {
    return new ListValue(this);
  }

  @Override
  public int packedLength() {
    return PackedEncoding.length(nodes.count() == 1 ? nodes.get(0) : null);
  }

  @Override
  public void pack(byte[] into, int at) {
    PackedEncoding.LIST.write(nodes.get(0), into, at);
  }
}
