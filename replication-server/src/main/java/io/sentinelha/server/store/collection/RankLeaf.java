package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Allocations;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of a {@link RankTree}. Scores are kept sorted, but each item stays in its slot, because
 * the garbage collector's write barrier makes moving references expensive.
 */
final class RankLeaf extends RankNode {

  private double[] scores;
  private byte[][] items;

  /** The slots of the items in their order, then the free ones. */
  private byte[] slots;

  RankLeaf(int epoch) {
    this(epoch, 8);
  }

  private RankLeaf(int epoch, int capacity) {
    this(epoch, new double[capacity], new byte[capacity][], numbered(new byte[0], capacity));
  }

  private RankLeaf(int epoch, double[] scores, byte[][] items, byte[] slots) {
    super(epoch);
    this.scores = scores;
    this.items = items;
    this.slots = slots;
  }

  /** A leaf of the ascending items from an index on. */
  static RankLeaf of(byte[][] sorted, int from) {
    RankLeaf leaf = new RankLeaf(0, MAX_SIZE);
    leaf.size = sorted.length - from;
    leaf.count = leaf.size;
    System.arraycopy(sorted, from, leaf.items, 0, leaf.size);
    for (int i = 0; i < leaf.size; i++) {
      leaf.scores[i] = ItemLayout.score(sorted[from + i]);
    }
    return leaf;
  }

  /** Extends the slot array with new free slots. */
  private static byte[] numbered(byte[] slots, int capacity) {
    byte[] all = Arrays.copyOf(slots, capacity);
    for (int i = slots.length; i < capacity; i++) {
      all[i] = (byte) i;
    }
    return all;
  }

  /** The item with this rank in the leaf. */
  byte[] item(int at) {
    return items[slots[at]];
  }

  @Override
  RankNode writable(int newEpoch) {
    if (newEpoch == epoch) {
      return this;
    }
    Allocations.count(2L * Long.BYTES * scores.length);
    RankLeaf copy = new RankLeaf(newEpoch, scores.clone(), items.clone(), slots.clone());
    copy.size = size;
    copy.count = count;
    return copy;
  }

  /** Where an item is, or would be. */
  private int search(double score, byte[] item) {
    int low = firstNotBelow(scores, 0, size, score);
    int high = firstAbove(scores, low, size, score);
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compareMembers(item(middle), item) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Finds an item among equal scores by identity, which avoids reading the others. */
  @SuppressWarnings("ReferenceEquality") // The caller has the stored array itself.
  private int indexOf(double score, byte[] item) {
    for (int at = firstNotBelow(scores, 0, size, score); at < size && scores[at] == score; at++) {
      if (item(at) == item) {
        return at;
      }
    }
    throw new IllegalStateException("a member is in the hash table but not in the rank tree");
  }

  @Override
  @Nullable RankNode add(double score, byte[] item, boolean isLast, int newEpoch) {
    int at = search(score, item);
    if (size < MAX_SIZE) {
      insert(at, score, item);
      return null;
    }
    // Ascending inserts fill the last leaf completely. Other leaves split in half, or descending
    // scores would each get their own leaf.
    int from = at == MAX_SIZE && isLast ? MAX_SIZE : MAX_SIZE / 2;
    RankLeaf right = cut(from, newEpoch);
    if (at > from || at == MAX_SIZE) {
      right.insert(at - from, score, item);
    } else {
      insert(at, score, item);
    }
    return right;
  }

  private RankLeaf cut(int from, int newEpoch) {
    RankLeaf right = new RankLeaf(newEpoch, MAX_SIZE);
    right.append(this, from);
    while (size > from) {
      delete(size - 1);
    }
    return right;
  }

  private void append(RankLeaf other, int from) {
    for (int at = from; at < other.size; at++) {
      insert(size, other.scores[at], other.item(at));
    }
  }

  private void insert(int at, double score, byte[] item) {
    if (size == scores.length) {
      scores = Arrays.copyOf(scores, 2 * size);
      items = Arrays.copyOf(items, 2 * size);
      slots = numbered(slots, 2 * size);
    }
    byte slot = slots[size];
    System.arraycopy(scores, at, scores, at + 1, size - at);
    System.arraycopy(slots, at, slots, at + 1, size - at);
    scores[at] = score;
    slots[at] = slot;
    items[slot] = item;
    size++;
    count++;
  }

  private void delete(int at) {
    byte slot = slots[at];
    size--;
    count--;
    System.arraycopy(scores, at + 1, scores, at, size - at);
    System.arraycopy(slots, at + 1, slots, at, size - at);
    slots[size] = slot;
    Arrays.fill(items, slot, slot + 1, null);
  }

  @Override
  void remove(double score, byte[] item, int newEpoch) {
    delete(indexOf(score, item));
  }

  @Override
  long rank(double score, byte[] item) {
    return search(score, item);
  }

  @Override
  long below(double score, boolean orEqual) {
    int at = firstNotBelow(scores, 0, size, score);
    return orEqual ? firstAbove(scores, at, size, score) : at;
  }

  @Override
  long belowText(byte[] text, int from, int length, boolean orEqual) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBelow(item(middle), text, from, length, orEqual)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  @Override
  byte[] lowest() {
    return item(0);
  }

  @Override
  void join(RankNode right) {
    append((RankLeaf) right, 0);
  }
}
