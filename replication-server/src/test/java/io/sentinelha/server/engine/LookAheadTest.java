package io.sentinelha.server.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.KeyPrefetcher;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Keyspace;
import io.sentinelha.server.store.PrefetchBatch;
import io.sentinelha.server.store.SipHash;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the prefetching of keys for pipelined requests. */
final class LookAheadTest {

  private static final int KEYS = 1 << 15;

  private final Database db = new Database(0, LookAheadTest::empty);
  private final KeyPrefetcher lookAhead = new KeyPrefetcher();

  @BeforeEach
  void fill() {
    for (int i = 0; i < KEYS; i++) {
      byte[] key = key(i).getBytes(ISO_8859_1);
      db.find(key);
      db.keys().put(Items.string(slice(key), slice(new byte[3]), Items.NEVER, false));
    }
  }

  @Test
  void looksAtNoMoreRequestsAtOnceThanABatchHolds() {
    byte[] stream = gets(PrefetchBatch.CAPACITY + 4);
    int one = stream.length / (PrefetchBatch.CAPACITY + 4);

    int behind = lookAhead.prefetch(db, stream, 0, stream.length);

    assertThat(behind).isEqualTo(PrefetchBatch.CAPACITY * one);
    assertThat(lookAhead.prefetch(db, stream, behind, stream.length)).isEqualTo(stream.length);
  }

  @Test
  void leavesRequestsAloneThatAreAllAboutOneKey() {
    byte[] stream = (get(7) + get(7) + get(8) + get(9)).repeat(9).getBytes(ISO_8859_1);

    assertThat(lookAhead.prefetch(db, stream, 0, stream.length)).isEqualTo(stream.length);
  }

  @Test
  void leavesASmallDatabaseAlone() {
    Database small = new Database(0, LookAheadTest::empty);
    byte[] stream = gets(3 * PrefetchBatch.CAPACITY);

    assertThat(lookAhead.prefetch(small, stream, 0, stream.length)).isEqualTo(stream.length);
  }

  @Test
  void aPlaceThatWasFoundBeforeIsStillTheOneThatIsChanged() {
    byte[] stream = gets(PrefetchBatch.CAPACITY);
    byte[] key = key(4711).getBytes(ISO_8859_1);
    db.find(key);

    lookAhead.prefetch(db, stream, 0, stream.length);
    db.keys().put(Items.string(slice(key), slice(new byte[9]), Items.NEVER, false));

    assertThat(Items.textLength(Objects.requireNonNull(db.find(key)))).isEqualTo(9);
  }

  @Test
  void prefetchNeverReadsPastTheInput() {
    SplittableRandom random = new SplittableRandom(5);
    byte[] good = gets(20);
    for (int i = 0; i < 200_000; i++) {
      byte[] stream = good.clone();
      int damage = random.nextInt(1, 4);
      for (int k = 0; k < damage; k++) {
        byte[] signs = "*$\r\n0123456789-a".getBytes(ISO_8859_1);
        stream[random.nextInt(stream.length)] = signs[random.nextInt(signs.length)];
      }
      int from = random.nextInt(stream.length);
      int to = random.nextInt(from, stream.length + 1);

      assertThat(lookAhead.prefetch(db, stream, from, to)).isBetween(from, to);
    }
  }

  private static byte[] gets(int count) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < count; i++) {
      all.append(get(i));
    }
    return all.toString().getBytes(ISO_8859_1);
  }

  private static String get(int i) {
    return "*2\r\n$3\r\nGET\r\n$" + key(i).length() + "\r\n" + key(i) + "\r\n";
  }

  private static String key(int i) {
    return "key:" + (100_000 + i);
  }

  private static Slice slice(byte[] bytes) {
    return new Slice(bytes, 0, bytes.length);
  }

  private static Keyspace empty() {
    return new Keyspace(
        SipHash.seeded(new SplittableRandom(1)),
        new PagePool(Long.MAX_VALUE, Long.MAX_VALUE),
        new EncodingLimits(new SplittableRandom(1)));
  }
}
