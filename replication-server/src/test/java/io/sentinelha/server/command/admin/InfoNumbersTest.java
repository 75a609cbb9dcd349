package io.sentinelha.server.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InfoNumbersTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 7, 50_000, -250_000, 999_999, 1_000_000, 1_023_456_789})
  void matchesPrintf(long micros) {
    double value = micros / 1e6;
    assertThat(InfoNumbers.seconds(micros)).isEqualTo(String.format(Locale.ROOT, "%.6f", value));
    assertThat(InfoNumbers.twoDecimals(value)).isEqualTo(String.format(Locale.ROOT, "%.2f", value));
  }
}
