package io.sentinelha.server.store.collection;

import io.sentinelha.server.store.SipHash;
import java.util.function.ObjDoubleConsumer;

/**
 * A large sorted set: a {@link CollectionTable} for lookup by member and a {@link RankTree} for
 * order.
 */
final class IndexedZset {

  private final CollectionTable table;

  /** For queries by order. Only this class changes it. */
  final RankTree ranking;

  IndexedZset(SipHash hash) {
    this(new CollectionTable(ItemLayout.SCORED, hash), new RankTree());
  }

  IndexedZset(CollectionTable table, RankTree ranking) {
    this.table = table;
    this.ranking = ranking;
  }

  IndexedZset copy() {
    return new IndexedZset(table.twin(), ranking.copy());
  }

  int size() {
    return table.size();
  }

  long memory() {
    return table.memory() + ranking.memory();
  }

  int largestItem() {
    return table.largestItem();
  }

  double score(byte[] member, int from, int length) {
    byte[] item = table.find(member, from, length);
    return item == null ? Double.NaN : ItemLayout.score(item);
  }

  boolean put(double score, byte[] member, int from, int length) {
    byte[] item = ItemLayout.scored(score, member, from, length);
    byte[] there = table.putIfAbsent(item);
    if (there != null) {
      if (ItemLayout.score(there) == score) {
        return false;
      }
      ranking.remove(there);
      table.put(item);
    }
    ranking.add(item);
    return there == null;
  }

  boolean remove(byte[] member, int from, int length) {
    byte[] item = table.remove(member, from, length);
    if (item == null) {
      return false;
    }
    ranking.remove(item);
    return true;
  }

  long rank(byte[] member, int from, int length) {
    byte[] item = table.find(member, from, length);
    return item == null ? -1 : ranking.rank(item);
  }

  long scan(long from, long most, ObjDoubleConsumer<ElementView> into) {
    ElementView member = new ElementView();
    return table.scan(
        from,
        most,
        item -> {
          member.set(item, ItemLayout.SCORE, item.length - ItemLayout.SCORE);
          into.accept(member, ItemLayout.score(item));
        });
  }
}
