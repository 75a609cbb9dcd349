package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repeated line is harmless and causes a warning. */
class RepeatedLinesTest {

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sentinel monitor orders 127.0.0.1 1 2",
        "sentinel known-replica orders 10.0.0.1 5",
        "sentinel known-sentinel orders 10.0.0.1 5 a",
        "sentinel rename-command orders CONFIG a",
        "user default on nopass ~* &* +@all",
        "rename-command CONFIG a",
      })
  void aRepeatedLineCausesAWarning(String line) throws ConfigException {
    String text = ORDERS + "sentinel known-slave orders 2001:db8::1 5\n" + line;

    assertThat(home.warnings(text + "\n" + line))
        .hasSize(home.warnings(text).size() + 1)
        .last()
        .asString()
        .startsWith("sentinel.conf:4: ")
        .contains("has no effect: ");
    assertThat(home.read().state()).isEqualTo(home.readText(text).state());
  }

  @Test
  void oneReplicaMayHaveTwoSpellings() throws ConfigException {
    assertThat(
            home.master(
                    ORDERS
                        + "sentinel known-replica orders 2001:db8::1 5\n"
                        + "sentinel known-slave orders 2001:DB8:0::1 5")
                .replicas())
        .containsExactly(new Endpoint("2001:db8::1", 5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {ORDERS + ORDERS, ORDERS + "include more.conf", "include more.conf\n" + ORDERS})
  void aMasterThatIsDefinedTwiceCanBeFailedOver(String lines) throws ConfigException {
    Endpoint next = new Endpoint("127.0.0.1", 2);
    ConfigFile file = home.with("more.conf", ORDERS).with(ConfigDirectory.MAIN, lines).open();

    SaveResult saved = file.save(StateChanges.failOver(file.config().state(), "orders", next, 1));

    assertThat(saved).isEqualTo(new SaveResult.Saved());
    assertThat(home.read().state().primaries())
        .singleElement()
        .satisfies(master -> assertThat(master.address()).isEqualTo(next));
  }
}
