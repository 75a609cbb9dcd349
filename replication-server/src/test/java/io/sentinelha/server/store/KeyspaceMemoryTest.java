package io.sentinelha.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that arena memory tracks the dataset, and that moving or packing preserves values. */
final class KeyspaceMemoryTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final PagePool pages = new PagePool(Long.MAX_VALUE, Long.MAX_VALUE);
  private final EncodingLimits forms = new EncodingLimits(random);
  private final Keyspace keys = new Keyspace(SipHash.seeded(random), pages, forms);

  private static Slice slice(Object text) {
    return Slice.of(text.toString().getBytes(UTF_8));
  }

  private @Nullable Object find(int key) {
    return keys.find(slice(key).array(), 0, slice(key).length());
  }

  private byte[] set(int key, int length) {
    byte[] text = new byte[length];
    random.nextBytes(text);
    find(key);
    keys.put(Items.string(slice(key), Slice.of(text), Items.NEVER, false));
    return text;
  }

  private long held() {
    return pages.freeOne() ? held() : pages.allocatedBytes();
  }

  @Test
  @Slow
  void stringsOfEveryLengthSurviveBeingMoved() {
    Map<Integer, byte[]> model = new HashMap<>();
    for (int i = 0; i < 220_000; i++) {
      int key = random.nextInt(3_000);
      model.put(key, set(key, i / 50));
      int other = random.nextInt(3_000);
      Object item = find(other);
      assertThat(item == null ? null : Items.text(item).toArray()).isEqualTo(model.get(other));
    }
  }

  @Test
  @Slow
  void memoryTracksResizedAndDeletedKeys() {
    for (int length : new int[] {300, 1_000, 150, 600}) {
      IntStream.range(0, 50_000).forEach(key -> set(key, length));
      assertThat(held()).isBetween(50_000L * length, 53_000L * length + (3 << 20));
    }
    for (int key = 0; key < 50_000; key++) {
      if (key % 10 != 0 && find(key) != null) {
        keys.remove();
      }
    }
    assertThat(keys.bytes()).isBetween(5_000L * 600, 5_000L * 650);
    assertThat(held()).isLessThan(keys.bytes() + (4 << 20));
  }

  @Test
  void flushedKeysStayUntilTheSnapshotHasThem() {
    IntStream.range(0, 5_000).forEach(key -> set(key, 300));
    List<Object> taken = new ArrayList<>();
    keys.beginSnapshot(taken::add);
    keys.discard();
    assertThat(held()).isPositive();
    keys.advanceSnapshot(Integer.MAX_VALUE);
    assertThat(taken).hasSize(5_000);
    assertThat(held()).isZero();
  }

  @Test
  void aSnapshotTakesOnlyTheKeyThatChangesAheadOfItsWalk() {
    IntStream.range(0, 5_000).forEach(key -> set(key, 10));
    List<Object> taken = new ArrayList<>();
    keys.beginSnapshot(taken::add);
    IntStream.range(4_999, 20_000).forEach(key -> set(key, 20));
    assertThat(taken).singleElement().extracting(Items::textLength).isEqualTo(10);
    keys.advanceSnapshot(Integer.MAX_VALUE);
    assertThat(taken).hasSize(5_000).allMatch(item -> Items.textLength(item) == 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 60})
  void smallCollectionsLeaveTheHeapAndComeBackTheSame(int size) {
    HashValue hash = new HashValue(forms);
    ListValue list = new ListValue(forms);
    SetValue set = new SetValue(forms);
    SetValue numbers = new SetValue(forms);
    ZsetValue zset = new ZsetValue(forms);
    for (int i = 0; i < size; i++) {
      hash.put(slice("f" + i), slice(i));
      list.push(i % 2 == 0, slice("e" + i));
      set.add(slice("m" + i));
      numbers.add(slice(-1L << i));
      zset.put(i / 3.0, slice("m" + i));
    }
    for (Value value : List.of(hash, list, set, numbers, zset)) {
      HeapEntry before = new HeapEntry(slice(1).toArray(), value, 77);
      Items.access(before, 0xabcdef);
      find(1);
      keys.put(before);
      keys.packAll();
      HeapEntry after = (HeapEntry) Objects.requireNonNull(find(1));
      assertThat(after.value()).isNotSameAs(value);
      assertThat(DumpPayload.of(after, RdbVersion.REDIS_7_4, false))
          .isEqualTo(DumpPayload.of(before, RdbVersion.REDIS_7_4, false));
      assertThat(after.expireAt()).isEqualTo(77);
      assertThat(Items.access(after)).isEqualTo(0xabcdef);
      assertThat(keys.bytes()).isEqualTo(Items.memory(before));
    }
  }
}
