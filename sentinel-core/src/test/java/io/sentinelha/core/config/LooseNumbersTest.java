package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers that Redis Sentinel starts with because it reads their first digits. */
class LooseNumbersTest {

  private static final String DOWN_AFTER = ORDERS + "sentinel down-after-milliseconds orders ";

  private ConfigDirectory home;

  @BeforeEach
  void createDirectory(@TempDir Path folder) {
    home = new ConfigDirectory(folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "05000 | 5000",
        "+5000 | 5000",
        "5000ms | 5000",
        "5000; | 5000",
        "5000#five | 5000",
        "5000.0 | 5000",
        "5,000 | 5000",
        "5_000 | 5000",
        "5S | 5000",
        "1.5s | 1500",
        "3m | 180000",
        "3min | 180000",
        "30seconds | 30000",
        "500millis | 500",
        "1m30s | 90000",
        "1h | 3600000",
        "1e+06 | 1000000",
        "1.8e+06 | 1800000"
      })
  void durationUnitsAreHonored(String written, long millis) throws ConfigException {
    assertThat(home.master(DOWN_AFTER + written).settings().downAfterMillis()).isEqualTo(millis);
    assertThat(home.warnings(DOWN_AFTER + written))
        .singleElement()
        .asString()
        .contains("should be written as " + millis);
  }

  @Test
  void theWarningSaysWhereRedisSentinelDiffers() throws ConfigException {
    assertThat(home.warnings(DOWN_AFTER + "30s"))
        .containsExactly(
            "sentinel.conf:2: down-after-milliseconds for 'orders' should be written as"
                + " 30000, which is how it is interpreted; Redis Sentinel reads 30: got 30s");
  }

  @Test
  void portsAndCountsAreForgivenToo() throws ConfigException {
    assertThat(home.master("sentinel monitor orders 127.0.0.1 01 2;"))
        .isEqualTo(home.master(ORDERS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5.000", "1.5", "5,00", "5kb", "0x10", "1e99", "99999999m", "0s"})
  void ambiguousOrOutOfRangeNumbersAreRefused(String written) {
    assertThat(home.problems(DOWN_AFTER + written))
        .singleElement()
        .asString()
        .endsWith("got " + written);
  }

  @Test
  void aCountHasNoUnit() {
    assertThat(home.problems(ORDERS + "sentinel parallel-syncs orders 2s"))
        .containsExactly(
            "sentinel.conf:2: parallel-syncs for 'orders' must be a whole number: got 2s");
  }

  @Test
  void itOutlivesASave() throws ConfigException {
    home.with(ConfigDirectory.MAIN, DOWN_AFTER + "30s\n");
    ConfigFile file = home.open();

    file.save(file.config().state());

    assertThat(home.text(ConfigDirectory.MAIN)).contains("sentinel myid");
    assertThat(home.read().state().primaries().get(0).settings().downAfterMillis())
        .isEqualTo(30_000);
  }
}
