package io.sentinelha.server.store.collection;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An inner node of a {@link RankTree}: ordered children, each but the first with a lower bound. */
final class RankInner extends RankNode {

  final RankNode[] children;
  private final double[] scores;
  private final byte[][] bounds;
  private int leaves;

  private RankInner(int epoch, RankNode[] children, double[] scores, byte[][] bounds) {
    super(epoch);
    this.children = children;
    this.scores = scores;
    this.bounds = bounds;
  }

  private RankInner(int epoch) {
    this(epoch, new RankNode[MAX_SIZE], new double[MAX_SIZE], new byte[MAX_SIZE][]);
  }

  static RankInner of(RankNode left, RankNode right, int epoch) {
    RankInner inner = new RankInner(epoch);
    inner.put(0, left);
    inner.put(1, right);
    return inner;
  }

  /** The parent of ascending nodes. */
  static RankInner of(List<RankNode> children) {
    RankInner inner = new RankInner(0);
    children.forEach(child -> inner.put(inner.size, child));
    return inner;
  }

  private void put(int at, RankNode child) {
    System.arraycopy(children, at, children, at + 1, size - at);
    System.arraycopy(scores, at, scores, at + 1, size - at);
    System.arraycopy(bounds, at, bounds, at + 1, size - at);
    children[at] = child;
    bounds[at] = child.lowest();
    scores[at] = ItemLayout.score(bounds[at]);
    size++;
    count += child.count;
    leaves += child.leaves();
  }

  @Override
  int leaves() {
    return leaves;
  }

  @Override
  RankNode writable(int newEpoch) {
    if (newEpoch == epoch) {
      return this;
    }
    RankInner copy = new RankInner(newEpoch, children.clone(), scores.clone(), bounds.clone());
    copy.size = size;
    copy.count = count;
    copy.leaves = leaves;
    return copy;
  }

  private int childFor(double score, byte[] item) {
    int low = firstNotBelow(scores, 1, size, score);
    int high = firstAbove(scores, low, size, score);
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compareMembers(bounds[middle], item) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  @Override
  @Nullable RankNode add(double score, byte[] item, boolean isLast, int newEpoch) {
    int at = childFor(score, item);
    RankNode child = ownChild(at, newEpoch);
    leaves -= child.leaves();
    RankNode split = child.add(score, item, isLast && at == size - 1, newEpoch);
    leaves += child.leaves();
    count++;
    if (split == null) {
      return null;
    }
    count -= split.count; // Counted again by put.
    if (size < MAX_SIZE) {
      put(at + 1, split);
      return null;
    }
    RankInner right = cut(newEpoch);
    if (at + 1 <= size) {
      put(at + 1, split);
    } else {
      right.put(at + 1 - size, split);
    }
    return right;
  }

  private RankNode ownChild(int at, int newEpoch) {
    if (children[at].epoch != newEpoch) {
      children[at] = children[at].writable(newEpoch);
    }
    return children[at];
  }

  private RankInner cut(int newEpoch) {
    RankInner right = new RankInner(newEpoch);
    int from = MAX_SIZE / 2;
    right.size = size - from;
    System.arraycopy(children, from, right.children, 0, right.size);
    System.arraycopy(scores, from, right.scores, 0, right.size);
    System.arraycopy(bounds, from, right.bounds, 0, right.size);
    right.count = right.before(right.size);
    for (int i = from; i < size; i++) {
      right.leaves += children[i].leaves();
    }
    leaves -= right.leaves;
    Arrays.fill(children, from, size, null);
    Arrays.fill(bounds, from, size, null);
    size = from;
    count = before(size);
    return right;
  }

  @Override
  void remove(double score, byte[] item, int newEpoch) {
    int at = childFor(score, item);
    RankNode child = ownChild(at, newEpoch);
    leaves -= child.leaves();
    child.remove(score, item, newEpoch);
    leaves += child.leaves();
    count--;
    if (child.size < MERGE_THRESHOLD) {
      joinSmall(at, newEpoch);
    }
  }

  /** Merges a small child with a neighbour if both fit in three quarters of a node. */
  private void joinSmall(int at, int newEpoch) {
    if (children[at].count == 0 && size > 1) {
      drop(at);
      return;
    }
    int left = at > 0 ? at - 1 : at;
    if (left + 1 < size && children[left].size + children[left + 1].size <= MAX_SIZE / 4 * 3) {
      leaves -= children[left].leaves();
      ownChild(left, newEpoch).join(children[left + 1]);
      leaves += children[left].leaves();
      drop(left + 1);
    }
  }

  private void drop(int at) {
    leaves -= children[at].leaves();
    size--;
    System.arraycopy(children, at + 1, children, at, size - at);
    System.arraycopy(scores, at + 1, scores, at, size - at);
    System.arraycopy(bounds, at + 1, bounds, at, size - at);
    Arrays.fill(children, size, size + 1, null);
    Arrays.fill(bounds, size, size + 1, null);
  }

  private int before(int child) {
    int all = 0;
    for (int i = 0; i < child; i++) {
      all += children[i].count;
    }
    return all;
  }

  @Override
  long rank(double score, byte[] item) {
    int at = childFor(score, item);
    return before(at) + children[at].rank(score, item);
  }

  @Override
  long below(double score, boolean orEqual) {
    int at = 0;
    while (at + 1 < size && isBelow(scores[at + 1], score, orEqual)) {
      at++;
    }
    return before(at) + children[at].below(score, orEqual);
  }

  @Override
  long belowText(byte[] text, int from, int length, boolean orEqual) {
    int at = 0;
    while (at + 1 < size && isBelow(bounds[at + 1], text, from, length, orEqual)) {
      at++;
    }
    return before(at) + children[at].belowText(text, from, length, orEqual);
  }

  @Override
  byte[] lowest() {
    return children[0].lowest();
  }

  @Override
  void join(RankNode right) {
    RankInner other = (RankInner) right;
    byte[] bound = other.lowest();
    System.arraycopy(other.children, 0, children, size, other.size);
    System.arraycopy(other.scores, 0, scores, size, other.size);
    System.arraycopy(other.bounds, 0, bounds, size, other.size);
    bounds[size] = bound;
    scores[size] = ItemLayout.score(bound);
    size += other.size;
    count += other.count;
    leaves += other.leaves;
  }
}
