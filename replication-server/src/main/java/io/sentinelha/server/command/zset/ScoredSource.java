package io.sentinelha.server.command.zset;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import org.jspecify.annotations.Nullable;

/** A weighted input of ZUNION, ZINTER or ZDIFF: a sorted set, or a set whose scores are all 1. */
final class ScoredSource {

  private final @Nullable Value value;
  double weight = 1;

  /** Receives a member; returns whether to continue. */
  @FunctionalInterface
  interface ScoreVisitor {
    boolean accept(ElementView member, double score);
  }

  /** A missing key is an empty input. Any other type raises WRONGTYPE. */
  ScoredSource(@Nullable Object item) {
    value = item instanceof HeapEntry entry ? entry.value() : null;
    if (item != null && !(value instanceof ZsetValue || value instanceof SetValue)) {
      throw CommandError.WRONG_TYPE;
    }
  }

  long size() {
    return value == null ? 0 : value.size();
  }

  /** Returns NaN for a missing member. */
  double score(ElementView member) {
    if (value instanceof ZsetValue zset) {
      return zset.score(member.array(), member.start(), member.length());
    }
    return value instanceof SetValue set && set.has(member) ? 1 : Double.NaN;
  }

  void forEach(ScoreVisitor into) {
    if (value instanceof ZsetValue zset) {
      ZsetValue.Cursor cursor = zset.cursor(0, false);
      while (cursor.next() && into.accept(cursor.member(), cursor.score())) {}
    } else if (value instanceof SetValue set) {
      SetValue.Cursor cursor = set.cursor();
      while (cursor.next() && into.accept(cursor.member(), 1)) {}
    }
  }
}
