package io.sentinelha.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BucketTableTest {

  private final Keyspace table =
      new Keyspace(
          SipHash.seeded(new SplittableRandom(1)),
          new PagePool(Long.MAX_VALUE, Long.MAX_VALUE),
          new EncodingLimits(new SplittableRandom(1)));

  private @Nullable Object find(String key) {
    byte[] bytes = key.getBytes(UTF_8);
    return table.find(bytes, 0, bytes.length);
  }

  private void put(String key, String value, long expireAt) {
    find(key);
    table.put(Items.string(slice(key), slice(value), expireAt, false));
  }

  private boolean remove(String key) {
    boolean found = find(key) != null;
    if (found) {
      table.remove();
    }
    return found;
  }

  private static Slice slice(String text) {
    return Slice.of(text.getBytes(UTF_8));
  }

  private static String key(Object item) {
    return new String(Items.key(item), UTF_8);
  }

  private static String value(Object item) {
    return new String(Items.text(item).toArray(), UTF_8);
  }

  private Map<String, String> content() {
    Map<String, String> all = new TreeMap<>();
    table.forEach(item -> all.put(key(item), value(item)));
    return all;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Slow
  void matchesAHashMapUnderRandomOperations(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Map<String, String> model = new HashMap<>();
    for (int i = 0; i < 200_000; i++) {
      // Grows for a while, then shrinks, so that segments split and join.
      boolean growing = (i / 50_000) % 2 == 0;
      String key = "k" + random.nextInt(30_000);
      if (random.nextInt(10) < (growing ? 8 : 0)) {
        String value = Integer.toString(i);
        put(key, value, random.nextInt(5) == 0 ? i + 1L : Items.NEVER);
        model.put(key, value);
      } else {
        assertThat(remove(key)).isEqualTo(model.remove(key) != null);
      }
    }
    assertThat(table.size()).isEqualTo(model.size());
    assertThat(content()).isEqualTo(new TreeMap<>(model));
    model.forEach((key, value) -> assertThat(find(key)).isNotNull());
  }

  @Test
  void releasesMemoryAfterKeysAreRemoved() {
    long empty = table.memory();
    for (int i = 0; i < 100_000; i++) {
      put("key:" + i, "v", Items.NEVER);
    }
    long full = table.memory();
    assertThat(full).isLessThan(100_000L * 16);
    for (int i = 0; i < 100_000; i++) {
      remove("key:" + i);
    }
    assertThat(table.size()).isZero();
    assertThat(table.memory()).isLessThan(empty + full / 10);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Slow
  void scanReturnsEveryKeyPresentThroughout(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<String> stable = new HashSet<>();
    int size = 1 + random.nextInt(5_000);
    for (int i = 0; i < size; i++) {
      put("stable:" + i, "v", Items.NEVER);
      stable.add("stable:" + i);
    }
    Set<String> seen = new HashSet<>();
    int others = 0;
    boolean growing = random.nextBoolean();
    long cursor = 0;
    do {
      cursor = table.scan(cursor, item -> seen.add(key(item)));
      // Many other keys are added and removed, so that segments split and merge during the scan.
      for (int i = 0; i < 100; i++) {
        if (growing) {
          put("other:" + others++, "v", Items.NEVER);
        } else if (others > 0) {
          remove("other:" + --others);
        }
      }
      if (random.nextInt(40) == 0) {
        growing = !growing;
      }
    } while (cursor != 0);
    stable.removeAll(seen); // AssertJ's containsAll would search linearly for each key.
    assertThat(stable).as("keys that the scan missed").isEmpty();
  }

  @Test
  void scanOfAnUnchangedTableReturnsEachKeyOnce() {
    for (int i = 0; i < 3_000; i++) {
      put("key:" + i, "v", Items.NEVER);
    }
    List<String> seen = new ArrayList<>();
    long cursor = 0;
    do {
      cursor = table.scan(cursor, item -> seen.add(key(item)));
    } while (cursor != 0);
    assertThat(seen).hasSize(3_000).doesNotHaveDuplicates();
  }

  @Test
  void scanAcceptsAnyCursor() {
    for (int i = 0; i < 3_000; i++) {
      put("key:" + i, "v", Items.NEVER);
    }
    SplittableRandom random = new SplittableRandom(3);
    for (int i = 0; i < 10_000; i++) {
      table.scan(random.nextLong(), item -> {});
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Slow
  void snapshotIsPointInTime(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 5_000; i++) {
      put("k" + random.nextInt(8_000), "before", Items.NEVER);
    }
    Map<String, String> before = content();
    Taken taken = new Taken();
    table.beginSnapshot(taken);
    do {
      for (int i = 0; i < 400; i++) {
        String key = "k" + random.nextInt(16_000);
        switch (random.nextInt(4)) {
          case 0 -> remove(key);
          case 1 -> put(key, "longer".repeat(9), Items.NEVER);
          default -> put(key, "after", Items.NEVER);
        }
      }
      taken.read(random.nextInt(3));
    } while (!table.advanceSnapshot(1));
    taken.read(Integer.MAX_VALUE);
    List<String> expected = new ArrayList<>();
    before.forEach((key, value) -> expected.add(key + "=" + value));
    assertThat(taken.read).containsExactlyInAnyOrderElementsOf(expected);
  }

  /** Collects the items of a snapshot and reads them later, in batches. */
  private static final class Taken implements Consumer<Object> {
    private final List<String> read = new ArrayList<>();
    private final List<Object> waiting = new ArrayList<>();

    @Override
    public void accept(Object item) {
      waiting.add(item);
    }

    void read(int batches) {
      int count = (int) Math.min(waiting.size(), 64L * batches);
      List<Object> some = waiting.subList(0, count);
      some.forEach(item -> read.add(key(item) + "=" + value(item)));
      some.clear();
    }
  }

  @Test
  void theNextSnapshotSeesEverythingAgain() {
    for (int round = 1; round <= 3; round++) {
      for (int i = 0; i < 1_000; i++) {
        put("k" + i, "round " + round, Items.NEVER);
      }
      Taken taken = new Taken();
      table.beginSnapshot(taken);
      assertThat(table.advanceSnapshot(Integer.MAX_VALUE)).isTrue();
      taken.read(Integer.MAX_VALUE);
      String value = "=round " + round;
      assertThat(taken.read).hasSize(1_000).allMatch(text -> text.endsWith(value));
    }
  }

  @Test
  void expiryScanFindsOnlyExpiredKeys() {
    for (int i = 0; i < 10_000; i++) {
      put("k" + i, "v", i % 10 == 0 ? Items.NEVER : 1_000 + i);
    }
    assertThat(table.expiring()).isEqualTo(9_000);
    Set<String> found = new HashSet<>();
    long position = 0;
    do {
      position = table.expired(position, 5_000, 3, item -> found.add(key(item)));
    } while (position != 0);
    assertThat(found).hasSize(3_600).doesNotContain("k0", "k4001", "k9999").contains("k1", "k3999");
    found.forEach(this::remove);
    assertThat(table.expiring()).isEqualTo(9_000 - found.size());
    assertThat(table.expired(0, 5_000, Integer.MAX_VALUE, item -> found.add("again"))).isZero();
    assertThat(found).doesNotContain("again");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 40, 5_000})
  void everyItemMayBePicked(int size) {
    for (int i = 0; i < size; i++) {
      put("k" + i, "v", Items.NEVER);
    }
    Set<String> picked = new HashSet<>();
    SplittableRandom random = new SplittableRandom(5);
    for (int i = 0; i < 20 * size; i++) {
      Object item = table.random(random);
      assertThat(item).isNotNull();
      if (item != null) {
        picked.add(key(item));
      }
    }
    assertThat(picked.size()).isGreaterThan(size - 1 - size / 1_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 700, 50_000, Long.MAX_VALUE})
  void presizingWithAnyCountIsSafe(long expected) {
    table.presize(expected);
    Map<String, String> model = new TreeMap<>();
    for (int i = 0; i < 30_000; i++) {
      put("key" + i, "value" + i, Items.NEVER);
      model.put("key" + i, "value" + i);
    }
    for (int i = 0; i < 30_000; i += 3) {
      assertThat(remove("key" + i)).isTrue();
      model.remove("key" + i);
    }
    assertThat(content()).isEqualTo(model);
    assertThat(table.size()).isEqualTo(model.size());
    assertThat(table.memory()).isLessThan(16 << 20);
  }

  @Test
  void presizingKeepsExistingItems() {
    put("a", "1", Items.NEVER);
    table.presize(1 << 20);
    assertThat(content()).containsExactly(Map.entry("a", "1"));
  }
}
