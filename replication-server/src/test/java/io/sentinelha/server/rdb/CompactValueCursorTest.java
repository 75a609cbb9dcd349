package io.sentinelha.server.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Corrupt compact encodings are detected and reported with their offset. */
final class CompactValueCursorTest {

  private static List<String> all(CompactValueCursor packed) throws IOException {
    List<String> all = new ArrayList<>();
    while (packed.next()) {
      all.add(packed.text().toString());
    }
    return all;
  }

  private static byte[] with(byte[] bytes, int index, int value) {
    byte[] changed = bytes.clone();
    changed[index] = (byte) value;
    return changed;
  }

  @Test
  void numbersOfAllWidthsAreRead() throws Exception {
    String[] numbers = {
      "0", "12", "13", "-1", "127", "-300", "40000", "-8388608", "2147483647", "-5000000000"
    };
    assertThat(all(new ZiplistCursor(input(RdbBuilder.ziplist(numbers), 0))))
        .containsExactly(numbers);
    RdbBuilder body = RdbBuilder.bare();
    body.u8(127, 1).u8(0xdf, 0xff, 2).u8(0xcf, 0xff, 2).u8(0xf1).little(-300, 2).u8(3);
    body.u8(0xf2).little(-8_388_608, 3).u8(4).u8(0xf3).little(1 << 30, 4).u8(5);
    body.u8(0xf4).little(Long.MIN_VALUE, 8).u8(9);
    byte[] listpack =
        RdbBuilder.bare()
            .little(body.size() + 7, 4)
            .little(7, 2)
            .bytes(body.toBytes())
            .u8(0xff)
            .toBytes();
    assertThat(all(new ListpackCursor(input(listpack, 0))))
        .containsExactly(
            "127", "-1", "4095", "-300", "-8388608", "1073741824", "-9223372036854775808");
  }

  @Test
  void aListpackThatDoesNotAddUpIsRefused() {
    byte[] good = RdbBuilder.listpack("ab", "cde");
    assertThatThrownBy(() -> all(new ListpackCursor(input(with(good, 0, 99), 7))))
        .isInstanceOf(RdbException.class)
        .hasMessageContaining("its length is wrong")
        .hasMessageEndingWith("at offset 7");
    assertThatThrownBy(() -> all(new ListpackCursor(input(with(good, 4, 3), 7))))
        .hasMessageContaining("2 elements where 3 were announced");
    assertThatThrownBy(() -> all(new ListpackCursor(input(with(good, 9, 4), 7))))
        .hasMessageContaining("the length behind an element is wrong");
    assertThatThrownBy(() -> all(new ListpackCursor(input(with(good, 10, 0xbf), 7))))
        .hasMessageContaining("reaches behind the end");
    assertThatThrownBy(() -> all(new ListpackCursor(input(with(good, 6, 0xfa), 7))))
        .hasMessageContaining("unknown kind of element");
  }

  @Test
  void aZiplistThatDoesNotAddUpIsRefused() {
    byte[] good = RdbBuilder.ziplist("ab", "cde");
    assertThatThrownBy(() -> all(new ZiplistCursor(input(with(good, 4, 11), 0))))
        .hasMessageContaining("wrong tail offset");
    assertThatThrownBy(() -> all(new ZiplistCursor(input(with(good, 14, 5), 0))))
        .hasMessageContaining("wrong length of the previous element");
    assertThatThrownBy(() -> all(new ZiplistCursor(input(with(good, 15, 60), 0))))
        .hasMessageContaining("extends past the end");
  }

  @Test
  void numbersOfASetMustAscend() {
    byte[] twice = RdbBuilder.bare().little(2, 4).little(2, 4).little(5, 2).little(5, 2).toBytes();
    assertThatThrownBy(() -> intset(twice)).hasMessageContaining("not in ascending order");
    byte[] short1 = RdbBuilder.bare().little(2, 4).little(2, 4).little(5, 2).toBytes();
    assertThatThrownBy(() -> intset(short1)).hasMessageContaining("width or length");
  }

  @Test
  void aZipmapWithoutALastValueIsRefused() throws Exception {
    byte[] good = RdbBuilder.zipmap("a", "b");
    assertThat(all(new ZipmapCursor(input(good, 0)))).containsExactly("a", "b");
    assertThatThrownBy(() -> all(new ZipmapCursor(input(with(good, 0, 2), 0))))
        .hasMessageContaining("1 fields where 2 were announced");
  }

  /** An input that is positioned at this string, at the given offset. */
  private static RdbInput input(byte[] content, int offset) throws IOException {
    ByteBuffer dump = ByteBuffer.allocate(offset + 5 + content.length);
    dump.position(offset).put((byte) 0x80).putInt(content.length).put(content);
    RdbInput in = RdbInput.of(dump.array(), 0, dump.capacity());
    in.bytes(offset);
    return in;
  }

  private static void intset(byte[] content) throws IOException {
    new RdbValueReader(new EncodingLimits(new SplittableRandom(1)), input(content, 0))
        .read(RdbTypes.SET_INTSET, RdbVersion.REDIS_7_0);
  }
}
