package io.sentinelha.server.store.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The memory estimate of a sorted set follows its leaves, so that OOM comes before a full heap. */
final class RankTreeMemoryTest {

  private static final int MEMBERS = 20_000;

  /** A score, a reference and an index. */
  private static final long SLOT_BYTES = 17;

  private final RankTree tree = new RankTree();

  /** Ascending members with the score 0. */
  private final List<byte[]> items =
      new ArrayList<>(
          IntStream.range(0, MEMBERS)
              .mapToObj(i ->
                  ByteBuffer.allocate(ItemLayout.SCORE + 4).putInt(ItemLayout.SCORE, i).array())
              .toList());

  @Test
  void fullLeavesCountOnce() {
    items.forEach(tree::add);
    assertThat(tree.memory() / MEMBERS).isBetween(SLOT_BYTES, SLOT_BYTES + 4);
  }

  @Test
  void halfEmptyLeavesCountInFull() {
    Collections.reverse(items);
    items.forEach(tree::add);
    assertThat(tree.memory() / MEMBERS).isBetween(2 * SLOT_BYTES, 2 * SLOT_BYTES + 8);
  }

  @Test
  void mergedLeavesAreReleasedExceptInASnapshot() {
    Collections.shuffle(items, new Random(1));
    items.forEach(tree::add);
    long full = tree.memory();
    RankTree snapshot = tree.copy();
    items.subList(200, MEMBERS).forEach(tree::remove);
    assertThat(tree.memory() / 200).isBetween(SLOT_BYTES, 6 * SLOT_BYTES);
    assertThat(snapshot.memory()).isEqualTo(full);
  }
}
