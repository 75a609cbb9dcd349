package io.sentinelha.server.store.packed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ListpackEntryTest {
  /** Two strings of this length and a number, with these bytes behind each string. */
  private static byte[] listpack(int length, byte[] behind) {
    int total = ListpackEntry.HEADER + 2 * (5 + length + behind.length) + 3;
    ByteBuffer pack = ByteBuffer.allocate(total).order(ByteOrder.LITTLE_ENDIAN);
    pack.putInt(total).putShort((short) 3);
    for (int i = 0; i < 2; i++) {
      pack.put((byte) 0xf0).putInt(length).put(new byte[length]).put(behind);
    }
    return pack.put(new byte[] {7, 1, ListpackEntry.END}).array();
  }

  private static byte[] allBitsSet(int first, int bytes) {
    byte[] length = new byte[bytes];
    Arrays.fill(length, (byte) 0xff);
    length[0] = (byte) first;
    return length;
  }

  @ParameterizedTest
  @CsvSource({"16378, 2", "2097146, 3"})
  void theShorterLengthsOfValkey91BecomeTheUsualOnes(int length, int shortWidth) {
    byte[] usual = listpack(length, allBitsSet(0, shortWidth + 1));

    assertThat(ListpackEntry.withUsualWidths(listpack(length, allBitsSet(0x7f, shortWidth))))
        .isEqualTo(usual);
    assertThat(ListpackEntry.withUsualWidths(usual)).isSameAs(usual);
    assertThat(ListpackEntry.check(usual)).isEqualTo(3);
  }
}
