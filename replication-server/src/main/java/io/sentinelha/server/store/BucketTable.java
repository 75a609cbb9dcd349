package io.sentinelha.server.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The hash table of a database's keys, using extendible hashing so that it never rehashes
 * everything at once. A directory indexed by the leading hash bits points to {@link
 * KeyTableSegment}s. A full segment is split in two, which moves a few hundred items; nearly empty
 * siblings are merged.
 *
 * <p>The table stores only addresses, which {@link Keyspace} resolves. It is confined to one
 * thread. A snapshot is point-in-time: each item is emitted before its first change.
 */
public abstract class BucketTable {

  /** Sibling segments with fewer items in total are merged. */
  private static final int SPARSE = KeyTableSegment.FULL / 3;

  private static final long POSITIONS = 1L << 32;

  /** Presizing allocates at most two to this power segments, of 10 kB each. */
  private static final int MAX_PRESIZE_DEPTH = 10;

  private KeyTableSegment[] directory;

  /** Leading bits of the hash that index the directory. */
  private int depth;

  private long size;
  private long expiring;
  private long segments = 1;
  private final SnapshotTracker snapshotTracker = new SnapshotTracker();

  /** The position of the first segment that the snapshot has not visited. */
  private long walked;

  /** The segment freed by the last split, kept for reuse. */
  private @Nullable KeyTableSegment spare;

  @SuppressWarnings("UnusedVariable") // Keeps the JIT from removing the prefetch reads.
  private int prefetched;

  private long foundHash;
  private int foundIndex;
  private int foundSlot = KeyTableSegment.NONE;

  BucketTable() {

    directory = new KeyTableSegment[] {new KeyTableSegment(0)};
  }

  abstract long hashAt(long address);

  abstract boolean matches(long address, byte[] key, int from, int length);

  /** When the item expires; {@link Items#NEVER} if never. */
  abstract long expireAt(long address);

  /** Reads part of an item to bring it into the CPU cache. */
  abstract int prefetch(long address);

  abstract Object item(long address);

  public final long size() {
    return size;
  }

  public final long expiring() {
    return expiring;
  }

  /** Approximate bytes of the table itself. */
  public final long memory() {
    return segments * (KeyTableSegment.SLOTS * 9L + KeyTableSegment.BUCKETS * 4L + 128)
        + 4L * directory.length;
  }

  /** Looks up a key and remembers its slot for the next operation. */
  final boolean locate(long hash, byte[] key, int from, int length) {
    foundHash = hash;
    foundIndex = index(hash);
    foundSlot = found().find(this, hash, key, from, length);
    return isFound();
  }

  private KeyTableSegment found() {
    return directory[foundIndex];
  }

  final boolean isFound() {
    return foundSlot != KeyTableSegment.NONE;
  }

  final long foundHash() {
    return foundHash;
  }

  final long foundAddress() {
    return found().address(foundSlot);
  }

  /** Call before modifying the item that was found, so that a running snapshot emits it first. */
  public final void touch() {
    snapshotTracker.touch(found(), foundSlot);
  }

  /** Records that an item moved to another address. */
  final void readdress(long hash, long from, long to) {
    KeyTableSegment segment = segment(hash);
    segment.readdress(segment.slotOf(hash, from), to);
  }

  final void readdressFound(long address) {
    found().readdress(foundSlot, address);
  }

  /** Replaces the item that was found. Call {@link #touch} first. */
  final void replaceFound(long address, long expireAt) {
    KeyTableSegment segment = found();
    expiring -= segment.expiringCount();
    segment.replace(foundSlot, address, expireAt);
    expiring += segment.expiringCount();
  }

  final void removeFound() {
    touch();
    KeyTableSegment segment = found();
    expiring -= segment.expiringCount();
    segment.remove(foundSlot, foundHash);
    foundSlot = KeyTableSegment.NONE;
    expiring += segment.expiringCount();
    size--;
    if (segment.size < SPARSE / 2 && (segment.size & 15) == 0 && !snapshotTracker.isRunning()) {
      merge(segment, foundHash);
    }
  }

  /** Inserts an item under the key that the last lookup did not find. */
  final void insert(long address, long expireAt) {
    long hash = foundHash;
    KeyTableSegment segment = directory[index(hash)];
    while (segment.size >= KeyTableSegment.FULL) {
      split(segment, hash);
      segment = directory[index(hash)];
    }
    int slot = segment.findFreeSlot(hash);
    snapshotTracker.touch(segment, slot);
    expiring -= segment.expiringCount();
    segment.occupy(slot, address, hash, expireAt);
    expiring += segment.expiringCount();
    size++;
    foundIndex = index(hash);
    foundSlot = slot;
  }

  private int index(long hash) {
    return (int) (hash >>> 1 >>> (63 - depth));
  }

  final KeyTableSegment segment(long hash) {
    return directory[index(hash)];
  }

  /** How many entries of the directory point to a segment. */
  private int span(KeyTableSegment segment) {
    return 1 << (depth - segment.depth);
  }

  private int firstIndex(KeyTableSegment segment, long hash) {
    return index(hash) & -span(segment);
  }

  /** Presizes an empty table to avoid splits. A wrong count wastes at most a few megabytes. */
  public final void presize(long items) {
    int wanted = 0;
    while (wanted < MAX_PRESIZE_DEPTH && ((KeyTableSegment.FULL * 3L / 4) << wanted) < items) {
      wanted++;
    }
    if (size > 0 || depth > 0 || snapshotTracker.isRunning()) {
      return;
    }
    depth = wanted;
    directory = new KeyTableSegment[1 << wanted];
    for (int i = 0; i < directory.length; i++) {
      directory[i] = new KeyTableSegment(wanted);
    }
    segments = directory.length;
    foundSlot = KeyTableSegment.NONE;
  }

  private void split(KeyTableSegment old, long hash) {

    if (old.depth == depth) {
      KeyTableSegment[] doubled = new KeyTableSegment[2 * directory.length];
      for (int i = 0; i < doubled.length; i++) {
        doubled[i] = directory[i >>> 1];
      }
      directory = doubled;
      depth++;
    }
    int first = firstIndex(old, hash);
    int half = span(old) / 2;
    KeyTableSegment low =
        spare != null ? spare.reset(old.depth + 1) : new KeyTableSegment(old.depth + 1);
    KeyTableSegment high = new KeyTableSegment(old.depth + 1);
    for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
      if (old.isTaken(slot)) {
        long bits =
            old.depth < KeyTableSegment.KEPT_BITS ? old.keptHash(slot) : hashAt(old.address(slot));
        move(old, slot, (bits << old.depth) < 0 ? high : low);
      }
    }
    spare = old;
    segments++;
    Arrays.fill(directory, first, first + half, low);
    Arrays.fill(directory, first + half, first + 2 * half, high);
  }

  private void move(KeyTableSegment from, int slot, KeyTableSegment to) {
    long hash = from.keptHash(slot);
    int freeSlot = to.findFreeSlot(hash);
    to.occupy(freeSlot, from.address(slot), hash, from.earliestExpiry(slot));
    snapshotTracker.moved(from, slot, to, freeSlot);
  }

  private void merge(KeyTableSegment segment, long hash) {
    if (segment.depth == 0) {
      return;
    }
    int first = firstIndex(segment, hash);
    int span = span(segment);
    KeyTableSegment sibling = directory[first ^ span];
    if (sibling.depth != segment.depth || sibling.size + segment.size >= SPARSE) {
      return;
    }
    KeyTableSegment both = new KeyTableSegment(segment.depth - 1);
    for (KeyTableSegment part : new KeyTableSegment[] {segment, sibling}) {
      for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
        if (part.isTaken(slot)) {
          move(part, slot, both);
        }
      }
    }
    segments--;
    int start = Math.min(first, first ^ span);
    Arrays.fill(directory, start, start + 2 * span, both);
  }

  // --- Iteration ---

  /**
   * One step of SCAN: emits the items of one bucket.
   *
   * <p>Every item present for the whole iteration is emitted at least once. The cursor runs through
   * the 64 home buckets and, within each, through the hashes in order; splits and merges change
   * neither.
   *
   * @return the next cursor; 0 at the end
   */
  public final long scan(long cursor, Consumer<Object> items) {
    int bucket = (int) (cursor >>> 32) & (KeyTableSegment.BUCKETS - 1);
    long position = cursor & (POSITIONS - 1);
    KeyTableSegment segment = directory[(int) (position >>> (32 - depth))];
    int at = bucket;
    for (int i = 0; i < KeyTableSegment.BUCKETS; i++) {
      for (int slot = at * KeyTableSegment.WIDTH; slot < (at + 1) * KeyTableSegment.WIDTH; slot++) {
        if (segment.isTaken(slot) && KeyTableSegment.home(segment.keptHash(slot)) == bucket) {
          items.accept(item(segment.address(slot)));
        }
      }
      if (!segment.hasOverflow(at)) {
        break;
      }
      at = (at + 1) & (KeyTableSegment.BUCKETS - 1);
    }
    long next = positionAfter(segment, position);
    if (next < POSITIONS) {
      return ((long) bucket << 32) | next;
    }
    return bucket + 1 == KeyTableSegment.BUCKETS ? 0 : (bucket + 1L) << 32;
  }

  /** The first hash position after the segment that holds this position. */
  private static long positionAfter(KeyTableSegment segment, long position) {
    long width = POSITIONS >>> segment.depth;
    return (position & -width) + width;
  }

  @FunctionalInterface
  public interface ItemVisitor<E extends Exception> {
    void accept(Object item) throws E;
  }

  /** Emits all items. The table must not change meanwhile. */
  public final <E extends Exception> void forEach(ItemVisitor<E> items) throws E {
    for (int i = 0; i < directory.length; i += span(directory[i])) {
      for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
        if (directory[i].isTaken(slot)) {
          items.accept(item(directory[i].address(slot)));
        }
      }
    }
  }

  /** A uniformly random item; null if the table is empty. */
  public final @Nullable Object random(RandomGenerator random) {
    return size == 0 ? null : item(ItemSampler.any(directory, size, random));
  }

  /** A random item with a TTL; null if there is none. */
  public final @Nullable Object randomExpiring(RandomGenerator random) {
    return expiring == 0 ? null : item(ItemSampler.expiring(directory, random));
  }

  /**
   * Emits expired items from a position on. The caller must remove them.
   *
   * @param maxSegments the maximum number of segments to scan
   * @return the next position; 0 at the end
   */
  public final long expired(long position, long now, int maxSegments, Consumer<Object> items) {
    long at = position;
    for (int i = 0; i < maxSegments && at < POSITIONS; i++) {
      KeyTableSegment segment = directory[(int) (at >>> (32 - depth))];
      if (segment.nextExpiry <= now) {
        expired(segment, now, items);
      }
      at = positionAfter(segment, at);
    }
    return at < POSITIONS ? at : 0;
  }

  private void expired(KeyTableSegment segment, long now, Consumer<Object> items) {
    List<Object> due = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (int slot = segment.nextExpiring(0);
        slot != KeyTableSegment.NONE;
        slot = segment.nextExpiring(slot + 1)) {
      long expireAt = expireAt(segment.address(slot));
      if (expireAt <= now) {
        due.add(item(segment.address(slot)));
      } else {
        next = Math.min(next, expireAt);
      }
    }
    segment.nextExpiry = next;
    due.forEach(items); // After the loop, because removal moves records and merges segments.
  }

  // --- Snapshots ---

  /**
   * Starts a point-in-time snapshot. Each item is emitted once, on this thread: by {@link
   * #advanceSnapshot}, or earlier if it is about to change.
   */
  public final void beginSnapshot(Consumer<Object> sink) {
    snapshotTracker.begin(address -> sink.accept(Items.frozen(item(address))));
    walked = 0;
  }

  /** Emits the items of the next segments; returns whether the snapshot is complete. */
  public final boolean advanceSnapshot(int segments) {
    for (int i = 0; i < segments && snapshotTracker.isRunning(); i++) {
      KeyTableSegment segment = directory[(int) (walked >>> (32 - depth))];
      // Independent reads let the CPU overlap their cache misses.
      for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
        prefetched += segment.isTaken(slot) ? prefetch(segment.address(slot)) : 0;
      }
      for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
        snapshotTracker.touch(segment, slot);
      }
      walked = positionAfter(segment, walked);
      if (walked == POSITIONS) {
        endSnapshot();
      }
    }
    return !snapshotTracker.isRunning();
  }

  final boolean isInSnapshot() {
    return snapshotTracker.isRunning();
  }

  public void endSnapshot() {
    snapshotTracker.end();
  }
}
