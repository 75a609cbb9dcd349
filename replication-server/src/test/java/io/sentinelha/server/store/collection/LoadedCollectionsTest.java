package io.sentinelha.server.store.collection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortcuts by which a load builds collections give the same results as commands. */
final class LoadedCollectionsTest {

  private final SplittableRandom random = new SplittableRandom(1);
  private final EncodingLimits limits = new EncodingLimits(random);

  private static Slice member(int number) {
    return Slice.of("m%06d".formatted(number).getBytes(ISO_8859_1));
  }

  /** Three members share each score. */
  private static double score(int number) {
    return Math.floorDiv(number, 3);
  }

  @ParameterizedTest
  @CsvSource({"100, 100", "129, 129", "4096, 4096", "4097, 4097", "9000, 1", "9000, 4200"})
  void aBuiltSortedSetEqualsOneOfCommands(int size, int descending) {
    ZsetBuilder builder = new ZsetBuilder(limits, size);
    ZsetValue expected = new ZsetValue(limits);
    for (int i = 0; i < size; i++) {
      int number = i < descending ? size - 1 - i : i - descending;
      assertThat(builder.add(score(number), member(number))).isTrue();
      expected.put(score(number), member(number));
    }
    ZsetValue built = builder.build();
    assertThat(built.encoding()).isEqualTo(expected.encoding());
    assertThat(content(built)).isEqualTo(content(expected));

    for (int i = 0; i < 3 * size; i++) {
      byte[] name = member(random.nextInt(size)).toArray();
      double score = random.nextInt(size);
      for (ZsetValue zset : List.of(built, expected)) {
        var _ = i % 4 == 0 ? zset.put(score, Slice.of(name)) : zset.remove(name, 0, name.length);
      }
    }
    assertThat(content(built)).isEqualTo(content(expected));
  }

  private static List<String> content(ZsetValue zset) {
    List<String> all = new ArrayList<>();
    for (ZsetValue.Cursor at = zset.cursor(0, false); at.next(); ) {
      byte[] name = at.member().slice().toArray();
      assertThat(zset.rank(name, 0, name.length)).isEqualTo(all.size());
      all.add(new String(name, ISO_8859_1) + "=" + zset.score(Slice.of(name)));
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1, 5, 6})
  void aRepeatedMemberIsNoticedWithAnyScore(double score) {
    ZsetBuilder builder = new ZsetBuilder(limits, 1_000);
    builder.add(5, member(1));
    assertThat(builder.add(score, member(1))).isFalse();
  }

  @Test
  void anUntrustedSizeReservesLittle() {
    CollectionTable table = new CollectionTable(ItemLayout.SCORED, limits.hash, Long.MAX_VALUE);
    assertThat(table.memory()).isLessThan(2 << 20);
  }

  @ParameterizedTest
  @CsvSource({"3, listpack", "200, listpack", "600, hashtable"})
  void aRepeatedFieldIsNoticedInAListpackOfAnySize(int fields, String encoding) {
    List<String> names =
        new ArrayList<>(IntStream.range(0, fields).mapToObj(i -> "f" + i).toList());
    assertThat(hash(names).encoding()).isEqualTo(encoding);
    names.add("f1");
    assertThatThrownBy(() -> hash(names)).hasMessage("duplicate field");
  }

  @Test
  void fieldsWithEqualFilterHashesAreNoDuplicates() {
    assertThat(hash(List.of("a", "\0a")).size()).isEqualTo(2);
  }

  private HashValue hash(List<String> names) {
    MutableListpack pairs = new MutableListpack();
    for (String name : names) {
      pairs.append(name.getBytes(ISO_8859_1), 0, name.length());
      pairs.append(new byte[] {'v'}, 0, 1);
    }
    return HashValue.ofListpack(limits, pairs.encoded());
  }
}
