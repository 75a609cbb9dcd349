package io.sentinelha.server.store.collection;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A node of a {@link Ranking}. */
abstract sealed class RankNode permits RankInner, RankLeaf {

  /** Items of a leaf, children of an inner node. */
  static final int MOST = 64;

  static final int FEW = MOST / 4;

  /** Scores in a line of the processor's cache. */
  private static final int STRIDE = 8;

  /** Whose node this is: it may be changed by the ranking that has this epoch. */
  final int epoch;

  /** Items or children in use. */
  int size;

  /** Items in all leaves below. */
  int count;

  RankNode(int epoch) {
    this.epoch = epoch;
  }

  /** This node or, if it is another epoch's, a copy. */
  abstract RankNode own(int newEpoch);

  /**
   * Adds an item; returns the right half if it had to be split.
   *
   * @param isLast whether no node of the ranking has higher items
   */
  abstract @Nullable RankNode add(double score, byte[] item, boolean isLast, int newEpoch);

  abstract void remove(double score, byte[] item, int newEpoch);

  abstract long rank(double score, byte[] item);

  abstract long below(double score, boolean orEqual);

  abstract long belowText(byte[] text, int from, int length, boolean orEqual);

  /** The lowest item; there must be one. */
  abstract byte[] lowest();

  /** Takes the content of the right neighbour. */
  abstract void join(RankNode right);

  /**
   * The first place in a range of ordered scores that has none below this one. Counts instead of
   * halving the range: the processor then fetches all of it from memory at once.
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

  /** Behind those from a place on that have this score. */
  static int firstAbove(double[] scores, int from, int to, double score) {
    int at = from;
    while (at < to && scores[at] == score) {
      at++;
    }
    return at;
  }

  static int compareMembers(byte[] item, byte[] other) {
    return Arrays.compareUnsigned(
        item, Layout.SCORE, item.length, other, Layout.SCORE, other.length);
  }

  static boolean isBelow(double there, double score, boolean orEqual) {
    return orEqual ? there <= score : there < score;
  }

  static boolean isBelow(byte[] item, byte[] text, int from, int length, boolean orEqual) {
    int order = Arrays.compareUnsigned(item, Layout.SCORE, item.length, text, from, from + length);
    return orEqual ? order <= 0 : order < 0;
  }
}
