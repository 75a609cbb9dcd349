package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.LargeArrays;
import io.sentinelha.server.store.packed.ListpackEntry;
import java.util.List;
import java.util.function.Predicate;

/**
 * A run of stream entries in one listpack, in Redis's format. The header (Redis's "master entry")
 * holds the live and deleted counts, the first entry's field count and names, and 0. Each entry
 * holds flags, its ID as a delta, fields and values (only values if the fields match the header),
 * and its element count.
 */
final class StreamNode {

  private static final long DELETED = 1;
  private static final long SAME_FIELDS = 2;

  /** The initial capacity. Unused capacity is released when the node is full. */
  private static final int INITIAL_CAPACITY = 256;

  /** The ID of the first entry ever added; the others are stored relative to it. */
  final StreamId master;

  final StreamListpack pack;

  /** The copy-on-write token of the stream that may modify this node. */
  final Object owner;

  private StreamNode(StreamId master, StreamListpack pack, Object owner) {
    this.master = master;
    this.pack = pack;
    this.owner = owner;
  }

  /** Creates a node with its first entry. */
  static StreamNode begin(StreamId id, List<Slice> pairs, Object owner) {
    StreamListpack pack = new StreamListpack(INITIAL_CAPACITY);
    pack.append(1);
    pack.append(0);
    pack.append(pairs.size() / 2);
    for (int i = 0; i < pairs.size(); i += 2) {
      pack.append(pairs.get(i));
    }
    pack.append(0);
    StreamNode node = new StreamNode(id, pack, owner);
    node.write(id, pairs, true);
    return node;
  }

  /** Wraps bytes that have passed {@link #isValid}. */
  static StreamNode of(StreamId master, byte[] bytes, Object owner) {
    return new StreamNode(master, new StreamListpack(bytes), owner);
  }

  StreamNode copy(Object forOwner) {
    return new StreamNode(master, new StreamListpack(pack.toArray()), forOwner);
  }

  /** The number of live entries. */
  long count() {
    return pack.number(StreamListpack.HEADER);
  }

  /** The number of deleted entries that still take space. */
  long deleted() {
    return pack.number(deletedAt());
  }

  private int deletedAt() {
    return pack.next(StreamListpack.HEADER);
  }

  private int masterCountAt() {
    return pack.next(deletedAt());
  }

  long masterFields() {
    return pack.number(masterCountAt());
  }

  /** Where the names of the first entry's fields begin. */
  int masterFieldsAt() {
    return pack.next(masterCountAt());
  }

  int firstEntryAt() {
    return pack.skip(masterFieldsAt(), masterFields() + 1);
  }

  static boolean isDeleted(long flags) {
    return (flags & DELETED) != 0;
  }

  static boolean hasMasterFields(long flags) {
    return (flags & SAME_FIELDS) != 0;
  }

  void append(StreamId id, List<Slice> pairs) {
    pack.replace(StreamListpack.HEADER, count() + 1);
    write(id, pairs, hasMasterFields(pairs));
  }

  private boolean hasMasterFields(List<Slice> pairs) {
    if (masterFields() != pairs.size() / 2) {
      return false;
    }
    int at = masterFieldsAt();
    for (int i = 0; i < pairs.size(); i += 2) {
      if (!pack.text(at).sameAs(pairs.get(i))) {
        return false;
      }
      at = pack.next(at);
    }
    return true;
  }

  private void write(StreamId id, List<Slice> pairs, boolean same) {
    pack.append(same ? SAME_FIELDS : 0);
    pack.append(id.ms() - master.ms());
    pack.append(id.seq() - master.seq());
    int fields = pairs.size() / 2;
    if (!same) {
      pack.append(fields);
    }
    for (int i = same ? 1 : 0; i < pairs.size(); i += same ? 2 : 1) {
      pack.append(pairs.get(i));
    }
    pack.append(same ? fields + 3L : 2L * fields + 4);
  }

  /** Marks the entry whose flags are at this offset as deleted. */
  void delete(int flagsAt) {
    pack.replace(flagsAt, pack.number(flagsAt) | DELETED);
    pack.replace(StreamListpack.HEADER, count() - 1);
    pack.replace(deletedAt(), deleted() + 1);
  }

  /**
   * Marks up to {@code limit} leading entries as deleted, stopping at the first entry, live or not,
   * that fails the condition. As in Redis, the node remains even if no live entry does.
   *
   * @return the number marked
   */
  long deleteFirst(long limit, Predicate<StreamId> condition) {
    long gone = 0;
    for (int at = firstEntryAt(); gone < limit && !pack.isEnd(at); at = entryAfter(at)) {
      if (!condition.test(idAt(pack.next(at)))) {
        break;
      }
      long flags = pack.number(at);
      if (!isDeleted(flags)) {
        pack.replace(at, flags | DELETED);
        gone++;
      }
    }
    if (gone > 0) {
      pack.replace(StreamListpack.HEADER, count() - gone);
      pack.replace(deletedAt(), deleted() + gone);
    }
    return gone;
  }

  private int entryAfter(int entryAt) {
    int at = pack.skip(entryAt, 3);
    long fields = hasMasterFields(pack.number(entryAt)) ? masterFields() : 1 + 2 * pack.number(at);
    return pack.skip(at, fields + 1); // With the trailing element count.
  }

  /** The id of its last entry, deleted or not. */
  StreamId lastId() {
    return idAt(pack.next(entryBefore(pack.length() - 1)));
  }

  /** The offset of the entry that ends at this offset, with its element count. */
  int entryBefore(int end) {
    int at = pack.previous(end);
    for (long left = pack.number(at); left > 0; left--) {
      at = pack.previous(at);
    }
    return at;
  }

  StreamId idAt(int msAt) {
    return new StreamId(
        master.ms() + pack.number(msAt), master.seq() + pack.number(pack.next(msAt)));
  }

  // --- Validation ---

  /** Whether untrusted bytes form a node with at least one entry, live or deleted. */
  static boolean isValid(byte[] bytes) {
    try {
      ListpackEntry.check(bytes);
    } catch (IllegalArgumentException e) {
      return false;
    }
    return new Check(new StreamListpack(bytes)).passes();
  }

  /** Checks that a valid listpack has the structure of a node. */
  private static final class Check {
    private final StreamListpack pack;
    private int at = StreamListpack.HEADER;

    Check(StreamListpack pack) {
      this.pack = pack;
    }

    boolean passes() {
      long count = number();
      long deleted = number();
      long fields = number();
      if (count < 0 || deleted < 0 || fields < 0 || !skip(fields) || number() != 0) {
        return false;
      }
      long seen = 0;
      long gone = 0;
      while (!pack.isEnd(at)) {
        long flags = number();
        boolean hasId = skipNumbers(2); // The ID deltas, which may have any value.

        long elements = hasMasterFields(flags) ? fields : number();
        if (flags < 0 || !hasId || elements < 0 || elements > pack.length()) {
          return false;
        }
        long inside = hasMasterFields(flags) ? elements : 2 * elements;
        if (!skip(inside) || number() != inside + (hasMasterFields(flags) ? 3 : 4)) {
          return false;
        }
        if (isDeleted(flags)) {
          gone++;
        } else {
          seen++;
        }
      }
      return seen == count && gone == deleted && seen + gone > 0;
    }

    /** Reads an integer; {@link Long#MIN_VALUE} if the next element is not one. */
    private long number() {
      if (pack.isEnd(at) || !pack.isNumber(at)) {
        return Long.MIN_VALUE;
      }
      long value = pack.number(at);
      at = pack.next(at);
      return value;
    }

    private boolean skipNumbers(int count) {
      return count == 0
          || (!pack.isEnd(at) && pack.isNumber(at) && skip(1) && skipNumbers(count - 1));
    }

    private boolean skip(long count) {
      for (long left = count; left > 0; left--) {
        if (pack.isEnd(at)) {
          return false;
        }
        at = pack.next(at);
      }
      return true;
    }
  }

  long memory() {
    return LargeArrays.padded(pack.capacity());
  }
}
