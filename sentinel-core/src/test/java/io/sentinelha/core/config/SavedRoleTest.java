package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.MAIN;
import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code roles} of the state file. */
class SavedRoleTest {

  private static final String TEXT = "4,primary@4,standby@3 aaaa:100,bbbb:250";
  private static final SavedRole ROLE = SavedRole.parse(TEXT).orElseThrow();
  private static final String STATE = MAIN + ".state.json";

  @TempDir Path directory;

  private ConfigDirectory home() {
    return new ConfigDirectory(directory);
  }

  private static void saveRole(ConfigFile file) {
    Peer peer = new Peer("peer", new Endpoint("127.0.0.1", 26379));
    DurableState state =
        StateChanges.learn(file.config().state(), "orders", new Endpoint("127.0.0.1", 2), peer);
    state =
        StateChanges.change(
            state,
            "orders",
            p ->
                new Primary(
                    p.name(),
                    p.address(),
                    p.configEpoch(),
                    p.leaderEpoch(),
                    p.settings(),
                    p.replicas(),
                    p.peers(),
                    p.pause(),
                    p.removals(),
                    p.view(),
                    ROLE,
                    Optional.empty(),
                    StockMemory.NONE,
                    Map.of()));
    assertThat(file.save(state).isSaved()).isTrue();
  }

  private static SavedRole roleOf(ConfigFile file) {
    return file.config().state().primaries().get(0).role();
  }

  private ConfigFile deploy(int port) throws Exception {
    ConfigDirectory home = home().with(MAIN, "sentinel monitor orders 127.0.0.1 " + port + " 2\n");
    Path state = Files.createDirectories(home.path("state"));
    return ConfigFile.open(home.source().withStateDirectory(state), () -> ConfigDirectory.ID);
  }

  @Test
  void isSavedOnlyInTheStateFileAndSurvivesFurtherSaves() throws Exception {
    saveRole(home().with(MAIN, ORDERS).open());
    ConfigFile reopened = home().open();
    assertThat(reopened.save(reopened.config().state()).isSaved()).isTrue();

    assertThat(roleOf(home().open())).isEqualTo(ROLE);
    assertThat(home().text(STATE)).contains("\"roles\"", TEXT);
    assertThat(home().text(MAIN)).doesNotContain("standby");
  }

  @Test
  void survivesARedeploymentThatNamesANodeOfTheGroup() throws Exception {
    saveRole(deploy(1));

    assertThat(roleOf(deploy(1))).isEqualTo(ROLE);
    assertThat(roleOf(deploy(2))).isEqualTo(ROLE);
  }

  @Test
  void isDroppedIfTheMonitorLineNamesAnotherGroup() throws Exception {
    saveRole(deploy(1));

    assertThat(roleOf(deploy(9))).isEqualTo(SavedRole.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "4,primary@4", "4,leader@4,standby@3", TEXT + ",cccc", TEXT + " 1"})
  void damagedRecordIsNotTakenForAPrimary(String damaged) throws Exception {
    saveRole(home().with(MAIN, ORDERS).open());
    home().with(STATE, home().text(STATE).replace(TEXT, damaged));

    assertThatThrownBy(() -> home().open())
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("\"roles.orders\" is not a role record");
  }
}
