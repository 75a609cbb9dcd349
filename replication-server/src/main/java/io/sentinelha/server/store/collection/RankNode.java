package io.sentinelha.server.store.collection;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A node of the B+ tree that orders a large sorted set; see {@link RankTree}. */
abstract sealed class RankNode permits RankInner, RankLeaf {

  /** The maximum items of a leaf, or children of an inner node. */
  static final int MAX_SIZE = 64;

  static final int MERGE_THRESHOLD = MAX_SIZE / 4;

  /** Scores per CPU cache line. */
  private static final int STRIDE = 8;

  /** Only the tree with this copy-on-write epoch may modify the node. */
  final int epoch;

  /** Items or children in use. */
  int size;

  /** Items in all leaves below. */
  int count;

  RankNode(int epoch) {
    this.epoch = epoch;
  }

  /** Returns this node for writing, or a copy if it belongs to another epoch. */
  abstract RankNode writable(int newEpoch);

  /**
   * Adds an item; returns the new right node after a split.
   *
   * @param isLast whether this is the rightmost node of its level
   */
  abstract @Nullable RankNode add(double score, byte[] item, boolean isLast, int newEpoch);

  /** The number of leaves in this subtree. */
  int leaves() {
    return 1;
  }

  abstract void remove(double score, byte[] item, int newEpoch);

  abstract long rank(double score, byte[] item);

  abstract long below(double score, boolean orEqual);

  abstract long belowText(byte[] text, int from, int length, boolean orEqual);

  /** The lowest item; there must be one. */
  abstract byte[] lowest();

  /** Appends the content of the right neighbour. */
  abstract void join(RankNode right);

  /**
   * The first index whose score is not below the given one. Counts instead of bisecting, so that
   * the CPU loads all cache lines in parallel.
   */
  static int firstNotBelow(double[] scores, int from, int to, double score) {
    int at = from;
    for (int i = from + STRIDE - 1; i < to; i += STRIDE) {
      at += scores[i] < score ? STRIDE : 0;
    }
    while (at < to && scores[at] < score) {
      at++;
    }
    return at;
  }

  /** Skips the entries that have exactly this score. */
  static int firstAbove(double[] scores, int from, int to, double score) {
    int at = from;
    while (at < to && scores[at] == score) {
      at++;
    }
    return at;
  }

  static int compareMembers(byte[] item, byte[] other) {
    return Arrays.compareUnsigned(
        item, ItemLayout.SCORE, item.length, other, ItemLayout.SCORE, other.length);
  }

  static boolean isBelow(double there, double score, boolean orEqual) {
    return orEqual ? there <= score : there < score;
  }

  static boolean isBelow(byte[] item, byte[] text, int from, int length, boolean orEqual) {
    int order =
        Arrays.compareUnsigned(item, ItemLayout.SCORE, item.length, text, from, from + length);
    return orEqual ? order <= 0 : order < 0;
  }
}
