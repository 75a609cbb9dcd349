package io.sentinelha.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The view of one request. */
final class RequestTest {

  @Test
  void namesAreComparedWithoutCase() {
    Request request = Request.of("Get-Master", "[", "\u00c4");
    assertThat(request.is(0, "GET-MASTER")).isTrue();
    assertThat(request.is(0, "get-master")).isTrue();
    assertThat(request.is(0, "get-maste")).isFalse();
    assertThat(request.is(0, "get-masterx")).isFalse();
    assertThat(request.is(1, "{")).as("only letters have case").isFalse();
    assertThat(request.foldedHash(0)).isEqualTo(Request.foldedHash("gEt-mAsTeR"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0", "1", "-1", "10", "9223372036854775807", "-9223372036854775808", "-9", "42"})
  void integersAreRead(String text) {
    assertThat(Request.of(text).integer(0)).isEqualTo(OptionalLong.of(Long.parseLong(text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-",
        "+1",
        "01",
        "-0",
        "-01",
        " 1",
        "1 ",
        "1.0",
        "1e3",
        "0x1",
        "a",
        "--1",
        "1-",
        "9223372036854775808",
        "-9223372036854775809",
        "99999999999999999999",
        "18446744073709551616",
        "000000000000000000000"
      })
  void whatRedisDoesNotTakeForAnIntegerIsNone(String text) {
    assertThat(Request.of(text).integer(0)).isEmpty();
  }

  @Test
  void copyAndTailKeepTheArguments() {
    Request request = Request.of("SET", "key", "value");

    assertThat(request.copy().argc()).isEqualTo(3);
    assertThat(request.copy().text(2)).isEqualTo("value");
    assertThat(request.tail(1).text(0)).isEqualTo("key");
    assertThatExceptionOfType(IndexOutOfBoundsException.class)
        .isThrownBy(() -> request.tail(1).bytes(2));
  }

  @Test
  void textIsUtf8AndBytesAreBytes() {
    Request request = Request.of(new byte[][] {{(byte) 0xc3, (byte) 0xa4}, {(byte) 0xff}});
    assertThat(request.text(0)).isEqualTo("\u00e4");
    assertThat(request.text(1)).isEqualTo("\ufffd");
    assertThat(request.bytes(1)).containsExactly(0xff);
    assertThat(request.value(0)).isEqualTo(Bytes.utf8("\u00e4"));
    assertThat(request.prefix(0, 1)).containsExactly(0xc3);
  }
}
