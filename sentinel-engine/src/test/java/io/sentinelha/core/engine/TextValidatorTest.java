package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextValidatorTest {

  @ParameterizedTest
  @ValueSource(strings = {"orders", "my master", "caf\u00e9", "\ud83d\ude80", "#", "'\"\\"})
  void validMasterNames(String name) {
    assertThat(TextValidator.masterNameError(name)).isEmpty();
  }

  @Test
  void anInvalidNameIsRejectedWithTheReason() {
    assertThat(TextValidator.masterNameError("")).contains("it is empty");
    assertThat(TextValidator.masterNameError("a,b")).contains("it contains a comma");
    assertThat(TextValidator.masterNameError("a\u0085"))
        .contains("it contains a control character");
    assertThat(TextValidator.masterNameError("a\udcff")).contains("it is not UTF-8");
    assertThat(TextValidator.masterNameError("\u00e9".repeat(512))).isEmpty();
    assertThat(TextValidator.masterNameError("\u00e9".repeat(512) + "x"))
        .contains("it is longer than 1024 bytes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a b",
        "a\n",
        "a,b",
        "\u001b[31m",
        "a\u0085",
        "a\u00a0b",
        "a\u2028",
        "\ufffd",
        "\udcff"
      })
  void invalidSupervisorIds(String id) {
    assertThat(TextValidator.isId(id)).isFalse();
  }

  @Test
  void validSupervisorIds() {
    assertThat(TextValidator.isId("0123456789abcdef0123456789abcdef01234567")).isTrue();
    assertThat(TextValidator.isId("\u00e9'#")).isTrue();
    assertThat(TextValidator.isId("z".repeat(1_024))).isTrue();
    assertThat(TextValidator.isId("z".repeat(1_025))).isFalse();
  }

  @Test
  void controlCharactersAreEscaped() {
    assertThat(TextValidator.printable("a\nb\u0007\u001b[2J")).isEqualTo("a\\x0ab\\x07\\x1b[2J");
    assertThat(TextValidator.printable("caf\u00e9\u009b\u202e\u2028\udcff"))
        .isEqualTo("caf\u00e9\\x9b\\u202e\\u2028\\xff");
  }

  @Test
  void longTextIsCut() {
    assertThat(TextValidator.printable("x".repeat(256))).hasSize(256);
    assertThat(TextValidator.printable("x".repeat(1_000_000)))
        .isEqualTo("x".repeat(256) + "... (1000000 characters)");
  }
}
