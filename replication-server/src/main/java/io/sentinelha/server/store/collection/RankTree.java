package io.sentinelha.server.store.collection;

import java.util.ArrayList;
import java.util.List;

/**
 * An order-statistic B+ tree that sorts the members of a large sorted set by score, then by bytes.
 * It shares its {@link ItemLayout#SCORED} items with a {@link CollectionTable}. Copies are
 * copy-on-write.
 */
final class RankTree {

  /** A leaf with 8-byte references, as under ZGC, and its share of the inner nodes. */
  private static final long LEAF_BYTES = 1240;

  private RankNode root = new RankLeaf(0);
  private int epoch;

  /** A tree over ascending leaves, of which there must be one. */
  static RankTree of(List<RankNode> leaves) {
    List<RankNode> level = leaves;
    while (level.size() > 1) {
      long nodes = level.size();
      long count = (nodes + RankNode.MAX_SIZE - 1) / RankNode.MAX_SIZE;
      List<RankNode> parents = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        parents.add(
            RankInner.of(
                level.subList((int) (nodes * i / count), (int) (nodes * (i + 1) / count))));
      }
      level = parents;
    }
    RankTree tree = new RankTree();
    tree.root = level.get(0);
    return tree;
  }

  RankTree copy() {
    RankTree copy = new RankTree();
    copy.root = root;
    copy.epoch = ++epoch;
    return copy;
  }

  /** Approximate bytes of the nodes. */
  long memory() {
    // A single leaf grows with its items. Others have their full size, however few they hold.
    return 64 + (root instanceof RankLeaf ? root.count * 26L : root.leaves() * LEAF_BYTES);
  }

  /** Adds a new item. */
  void add(byte[] item) {
    root = root.writable(epoch);
    RankNode right = root.add(ItemLayout.score(item), item, true, epoch);
    if (right != null) {
      root = RankInner.of(root, right, epoch);
    }
  }

  /** Removes an item, which must be the same array instance that was added. */
  void remove(byte[] item) {
    root = root.writable(epoch);
    root.remove(ItemLayout.score(item), item, epoch);
    while (root instanceof RankInner inner && inner.size == 1) {
      root = inner.children[0];
    }
  }

  long rank(byte[] item) {
    return root.rank(ItemLayout.score(item), item);
  }

  /** Counts items with a lower score, or with {@code orEqual} a lower or equal one. */
  long below(double score, boolean orEqual) {
    return root.below(score, orEqual);
  }

  /** Counts items that sort before, or equal, the given bytes. All scores must be equal. */
  long belowText(byte[] text, int from, int length, boolean orEqual) {
    return root.belowText(text, from, length, orEqual);
  }

  Cursor cursor(long from, boolean backwards) {
    return new Cursor(from, backwards);
  }

  /** Iterates over the items. Invalid once the tree changes. */
  final class Cursor {
    private final boolean backwards;
    private long next;
    private RankLeaf leaf;
    private int at;

    Cursor(long from, boolean backwards) {
      this.backwards = backwards;
      this.next = from;
      this.leaf = new RankLeaf(0);
      this.at = backwards ? -1 : 0;
    }

    /** Returns the next item, which must exist. */
    byte[] next() {
      if (backwards ? at < 0 : at >= leaf.size) {
        at = seek();
      }
      next += backwards ? -1 : 1;
      return leaf.item(backwards ? at-- : at++);
    }

    private int seek() {
      RankNode node = root;
      long left = next;
      while (node instanceof RankInner inner) {
        int child = 0;
        while (left >= inner.children[child].count) {
          left -= inner.children[child].count;
          child++;
        }
        node = inner.children[child];
      }
      leaf = (RankLeaf) node;
      return (int) left;
    }
  }
}
