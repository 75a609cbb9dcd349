package io.sentinelha.server.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class PrefetchBatchTest {

  private static final int KEYS = 100_000;

  private final Keyspace keys =
      new Keyspace(
          SipHash.seeded(new SplittableRandom(1)),
          new PagePool(Long.MAX_VALUE, Long.MAX_VALUE),
          new EncodingLimits(new SplittableRandom(1)));

  @Test
  void prefetchUsuallyPredictsTheRightSlot() {
    for (int i = 0; i < KEYS; i++) {
      byte[] key = key(i);
      keys.find(key, 0, key.length);
      keys.put(Items.string(slice(key), slice(key), Items.NEVER, false));
    }
    int right = 0;
    for (int i = 0; i < KEYS; i++) {
      byte[] key = key(i);
      long hash = keys.hash(key, 0, key.length);
      KeyTableSegment segment = keys.segment(hash);
      if (segment.likelySlot(hash) == segment.find(keys, hash, key, 0, key.length)) {
        right++;
      }
    }
    assertThat(right).isGreaterThan(KEYS / 100 * 85);
  }

  @Test
  void prefetchClearsTheBatch() {
    PrefetchBatch batch = new PrefetchBatch();
    byte[] key = key(1);
    for (int i = 0; i < PrefetchBatch.CAPACITY; i++) {
      assertThat(batch.isFull()).isFalse();
      batch.add(0, key.length);
    }
    assertThat(batch.isFull()).isTrue();
    assertThat(batch.repeatsPreviousKey(key)).isTrue();

    batch.prefetch(keys, key);

    assertThat(batch.isFull()).isFalse();
    batch.add(0, key.length);
    assertThat(batch.repeatsPreviousKey(key)).isFalse();
    batch.add(0, key.length - 1);
    assertThat(batch.repeatsPreviousKey(key)).isFalse();
  }

  private static byte[] key(int i) {
    return ("key:" + i).getBytes(ISO_8859_1);
  }

  private static Slice slice(byte[] bytes) {
    return new Slice(bytes, 0, bytes.length);
  }
}
