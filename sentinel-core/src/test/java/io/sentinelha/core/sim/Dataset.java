package io.sentinelha.core.sim;

import io.sentinelha.core.engine.History;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * The data of a simulated server: a log of write IDs and the replication IDs of its history. The
 * offset counts entries. A replication PING is 0, and stands for a key that no checker tracks.
 */
public final class Dataset {

  static final String NO_STREAM = "0".repeat(40);

  /** The entry that sets a key with a time to live. */
  static final int EXPIRING_KEY = -1;

  /** The entry with which a master deletes an expired key on its replicas. */
  static final int EXPIRY = -2;

  /** The entry that deletes all keys. The writes before it still count as contained. */
  static final int FLUSH = -3;

  /** A published message, which is replicated but changes no key. */
  static final int MESSAGE = -4;

  /** The entry with which a master evicts a key. The writes before it still count as contained. */
  static final int EVICTION = -5;

  /** Takes the place of a write that a replica could not apply. */
  private static final int SKIPPED = -6;

  private String stream;
  private String previous = NO_STREAM;
  private long forkedAt = -1;
  private final long origin;
  private int[] entries;
  private int size;
  private long expiringKeys;
  private long expiries;
  private long keyless;
  private long changes;

  private Dataset(String stream, long origin, int[] entries, int size) {
    this.stream = stream;
    this.origin = origin;
    this.entries = entries;
    this.size = size;
  }

  /** An empty data set that starts at the given offset of a replication history. */
  static Dataset empty(String stream, long origin) {
    return new Dataset(stream, origin, new int[16], 0);
  }

  /** A data set with one entry and none of this group's writes. */
  static Dataset foreign(String stream) {
    return new Dataset(stream, 1_000_000, new int[16], 1);
  }

  Dataset copy() {
    Dataset copy = withEntries(stream, origin);
    copy.previous = previous;
    copy.forkedAt = forkedAt;
    return copy;
  }

  private Dataset withEntries(String id, long from) {
    Dataset copy = new Dataset(id, from, Arrays.copyOf(entries, Math.max(16, size)), size);
    copy.expiringKeys = expiringKeys;
    copy.expiries = expiries;
    copy.keyless = keyless;
    copy.changes = changes;
    return copy;
  }

  public long offset() {
    return origin + size;
  }

  /** The number of entries, including replication PINGs. */
  long writes() {
    return size;
  }

  public long keys() {
    return size - 2 * expiries - keyless;
  }

  long expiring() {
    return expiringKeys - expiries;
  }

  /** The same data as loaded from an append-only file, which has no replication ID or offset. */
  Dataset withoutHistory(String newStream) {
    return withEntries(newStream, -size);
  }

  /** The number of client writes and expiries. */
  long changes() {
    return changes;
  }

  boolean isEmpty() {
    return Arrays.stream(entries, 0, size).allMatch(entry -> entry == 0);
  }

  public String stream() {
    return stream;
  }

  /** Whether INFO shows a replication ID that both have. */
  public boolean sharesIdWith(Dataset other) {
    return other.hasId(stream) || (!previous.equals(NO_STREAM) && other.hasId(previous));
  }

  private boolean hasId(String id) {
    return stream.equals(id) || previous.equals(id);
  }

  History history() {
    return new History(stream, previous, offset(), forkedAt);
  }

  void append(int entry) {
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, 2 * size);
    }
    entries[size++] = entry;
    expiringKeys += entry == EXPIRING_KEY ? 1 : 0;
    expiries += entry == EXPIRY ? 1 : 0;
    keyless += entry == MESSAGE ? 1 : 0;
    keyless += entry == EVICTION ? 2 : 0;
    changes += entry != 0 && entry != MESSAGE ? 1 : 0;
    keyless += entry == FLUSH ? keys() : 0;
  }

  /** Switches to a new replication ID and keeps the current one as the secondary ID. */
  void fork(String newStream) {
    previous = stream;
    forkedAt = offset() + 1;
    stream = newStream;
  }

  /** A snapshot has only one replication ID. */
  void forgetPrevious() {
    previous = NO_STREAM;
    forkedAt = -1;
  }

  /** Replaces the replication ID without keeping the old one. */
  void rename(String newStream) {
    stream = newStream;
  }

  /** Whether a replica holding {@code other} can resynchronize partially from this data set. */
  boolean continues(Dataset other, long backlog) {
    boolean same = other.stream.equals(stream) && other.offset() <= offset();
    boolean prior = other.stream.equals(previous) && other.offset() < forkedAt;
    return (same || prior)
        && other.origin == origin
        && other.offset() <= offset()
        && offset() - other.offset() <= backlog;
  }

  /** Whether the replication IDs and offsets show that this data set has all of the other. */
  public boolean covers(Dataset other) {
    return continues(other, Long.MAX_VALUE);
  }

  /** Adopts the source's replication ID after a partial resynchronization. */
  void adoptStreamOf(Dataset source) {
    if (!stream.equals(source.stream)) {
      fork(source.stream);
    }
  }

  /** Appends the source's entries up to an offset. */
  void catchUp(Dataset source, long upTo) {
    for (long at = offset(); at < upTo; at++) {
      append(source.entries[(int) (at - source.origin)]);
    }
  }

  public boolean contains(int write) {
    for (int i = size - 1; i >= 0; i--) {
      if (entries[i] == write) {
        return true;
      }
    }
    return false;
  }

  /** Undoes the last write that meets the condition, and keeps the offset. */
  boolean skipLast(IntPredicate condition) {
    for (int i = size - 1; i >= 0; i--) {
      if (entries[i] > 0 && condition.test(entries[i])) {
        entries[i] = SKIPPED;
        return true;
      }
    }
    return false;
  }

  boolean hasGap() {
    return Arrays.stream(entries, 0, size).anyMatch(entry -> entry == SKIPPED);
  }

  /** Sets the bit of every write that it contains. */
  public void mark(BitSet writes) {
    writes.or(writesUpTo(offset()));
  }

  /** The writes that it contained when it had this offset. */
  public BitSet writesUpTo(long offset) {
    BitSet writes = new BitSet();
    for (int i = 0; i < offset - origin; i++) {
      writes.set(Math.max(0, entries[i]));
    }
    writes.clear(0);
    return writes;
  }

  /** The writes that it contains. */
  public BitSet writeIds() {
    return writesUpTo(offset());
  }
}
