package io.sentinelha.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ByteTextTest {

  @Test
  void validUtf8IsDecoded() {
    String text = "pass \u00e9\u20ac\ud83d\ude80\ufffd";
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);

    assertThat(ByteText.of(bytes)).isEqualTo(text);
    assertThat(ByteText.toBytes(text)).isEqualTo(bytes);
    assertThat(ByteText.isUtf8(text)).isTrue();
  }

  @Test
  void invalidBytesAreEscaped() {
    byte[] bytes = {'a', (byte) 0xe9, 'b', (byte) 0xc3};

    assertThat(ByteText.of(bytes)).isEqualTo("a\udce9b\udcc3");
    assertThat(ByteText.isUtf8(ByteText.of(bytes))).isFalse();
  }

  @Test
  void arbitraryBytesRoundTrip() {
    SplittableRandom random = new SplittableRandom(5);
    int[] special = {0xc3, 0xa9, 0xed, 0xa0, 0x80, 0xf0, 0x9f, 0x9a, 0xb2, 0xff, 'x'};
    for (int round = 0; round < 50_000; round++) {
      byte[] bytes = new byte[random.nextInt(9)];
      for (int i = 0; i < bytes.length; i++) {
        int any = random.nextBoolean() ? special[random.nextInt(special.length)] : random.nextInt();
        bytes[i] = (byte) any;
      }

      assertThat(ByteText.toBytes(ByteText.of(bytes))).isEqualTo(bytes);
    }
  }
}
