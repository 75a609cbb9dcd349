package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.server.store.Items;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the 16 best eviction candidates sampled so far, sorted by ascending score. */
final class EvictionPool {

  private static final int SIZE = 16;

  record Candidate(long score, Database db, Bytes key) {}

  private final List<Candidate> candidates = new ArrayList<>(SIZE + 1);

  void offer(long score, Database db, Object item) {
    if (candidates.size() == SIZE && score <= candidates.get(0).score()) {
      return;
    }
    int at = candidates.size();
    while (at > 0 && candidates.get(at - 1).score() > score) {
      at--;
    }
    candidates.add(at, new Candidate(score, db, Bytes.of(Items.key(item))));
    if (candidates.size() > SIZE) {
      candidates.remove(0);
    }
  }

  /** Removes and returns the best candidate; null if there is none. */
  @Nullable Candidate pollBest() {
    return candidates.isEmpty() ? null : candidates.removeLast();
  }

  void clear() {
    candidates.clear();
  }
}
