package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a sorted set of known size. An RDB file lists the members in descending order, and as long
 * as they arrive so, the leaves of a large set are filled without any search.
 */
public final class ZsetBuilder {

  private final ZsetValue zset;

  /** Null for a small set, and once {@link #zset} has taken over. */
  private @Nullable CollectionTable table;

  /** The highest first. */
  private final List<RankNode> leaves = new ArrayList<>();

  /** The items of the next leaf, from {@link #free} on. */
  private final byte[][] pending = new byte[RankNode.MAX_SIZE][];

  private int free = RankNode.MAX_SIZE;
  private byte @Nullable [] lowest;

  public ZsetBuilder(EncodingLimits limits, long members) {
    zset = new ZsetValue(limits);
    if (members > limits.zsetEntries) {
      table = new CollectionTable(ItemLayout.SCORED, limits.hash, members);
    }
  }

  /** Returns whether the member is new. The score must not be NaN. */
  public boolean add(double score, Slice member) {
    if (table == null) {
      return zset.put(score, member);
    }
    byte[] item = ItemLayout.scored(score, member.array(), member.start(), member.length());
    if (lowest != null && !isBelow(item, lowest)) {
      return build().put(score, member);
    }
    if (table.putIfAbsent(item) != null) {
      return false;
    }
    lowest = item;
    pending[--free] = item;
    if (free == 0) {
      endLeaf();
    }
    return true;
  }

  private static boolean isBelow(byte[] item, byte[] other) {
    double score = ItemLayout.score(item);
    double otherScore = ItemLayout.score(other);
    return score == otherScore ? RankNode.compareMembers(item, other) < 0 : score < otherScore;
  }

  private void endLeaf() {
    leaves.add(RankLeaf.of(pending, free));
    free = pending.length;
  }

  public ZsetValue build() {
    CollectionTable members = table;
    if (members != null && members.size() > 0) {
      if (free < pending.length) {
        endLeaf();
      }
      Collections.reverse(leaves);
      zset.adopt(new IndexedZset(members, RankTree.of(leaves)));
    }
    table = null;
    return zset;
  }
}
