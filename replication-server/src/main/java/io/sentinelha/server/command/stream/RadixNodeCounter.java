package io.sentinelha.server.command.stream;

import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;

/**
 * Computes {@code radix-tree-nodes} for XINFO STREAM: the number of nodes that Redis's radix tree
 * would have, with one per leaf, per fork and per run of bytes between them.
 */
final class RadixNodeCounter {

  private static final int KEY = 16;

  /** Depths of the forks above the last key, outermost first. */
  private final int[] forks = new int[KEY];

  private int depth;
  private long count;
  private StreamId last = StreamId.MIN;

  private RadixNodeCounter() {}

  static long of(StreamValue stream) {
    RadixNodeCounter nodes = new RadixNodeCounter();
    stream.forEachNode((first, bytes, length) -> nodes.add(first));
    return nodes.finish();
  }

  private void add(StreamId id) {
    if (count > 0) {
      fork(common(last, id));
    }
    last = id;
    count++; // The leaf.
  }

  /** The previous key and the next diverge at this depth, so the subtree below is complete. */
  private void fork(int at) {
    int below = closeForksBelow(at);
    if (depth == 0 || forks[depth - 1] < at) {
      forks[depth++] = at;
    }
    run(at, below);
  }

  /** Counts the forks deeper than this; returns the depth of the outermost one, or of the leaf. */
  private int closeForksBelow(int at) {
    int below = KEY;
    while (depth > 0 && forks[depth - 1] > at) {
      run(forks[depth - 1], below);
      below = forks[--depth];
      count++;
    }
    return below;
  }

  /** Counts the compressed run of bytes between a fork and its child, if there is one. */
  private void run(int fork, int below) {
    if (below > fork + 1) {
      count++;
    }
  }

  private long finish() {
    int below = closeForksBelow(-1);
    // The root: a run of bytes, or empty; if the first byte forks already, it was counted.
    return below == 0 ? count : count + 1;
  }

  private static int common(StreamId a, StreamId b) {
    long high = a.ms() ^ b.ms();
    return high != 0
        ? Long.numberOfLeadingZeros(high) / 8
        : 8 + Long.numberOfLeadingZeros(a.seq() ^ b.seq()) / 8;
  }
}
