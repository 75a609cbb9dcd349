package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that network directives refuse what redis-server refuses, with its messages. */
final class NetworkSettingsTest {

  private final NetworkSettings network = new NetworkSettings();

  @ParameterizedTest
  @ValueSource(strings = {"normal 0 0 -1", "normal -1 0 1", "normal 0 -1mb 1"})
  void negativeOutputLimitIsRefused(String value) {
    assertThatThrownBy(() -> load(network.outputLimits, value))
        .hasMessage("Error in hard, soft or soft_seconds setting in buffer limit configuration.");
    assertThat(network.outputLimits.get()).startsWith("normal 0 0 0 ");
  }

  @ParameterizedTest
  @CsvSource({
    "999, argument couldn't be parsed as an octal number",
    "abc, argument couldn't be parsed as an octal number",
    "1000, argument must be between 0 and 777 inclusive",
    "-1, argument must be between 0 and 777 inclusive"
  })
  void invalidSocketModeIsRefused(String value, String message) {
    assertThatThrownBy(() -> load(network.unixMode, value)).hasMessage(message);
  }

  @ParameterizedTest
  @CsvSource({"777, 777", "0770, 770", "+7, 7", "'', 0"})
  void socketModeIsNormalized(String value, String shown) throws Exception {
    load(network.unixMode, value);

    assertThat(network.unixMode.get()).isEqualTo(shown);
  }

  private static void load(Setting setting, String value) throws Settings.RefusedException {
    Settings settings = new Settings();
    settings.add(setting);
    settings.load(setting.name(), List.of(value));
  }
}
