package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ID;
import static io.sentinelha.core.config.ConfigDirectory.MAIN;
import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor with a state directory has failed over, and commands have changed its settings. */
class EffectiveConfigTest {

  private static final Endpoint REPLICA = new Endpoint("127.0.0.1", 2);

  @TempDir Path folder;
  private ConfigDirectory home;
  private ConfigSource source;
  private ConfigFile file;
  private DurableState state;

  @BeforeEach
  void run() throws Exception {
    home = new ConfigDirectory(folder);
    home.with("more.conf", "sentinel auth-pass orders retired\nuser admin on >retired +@all\n");
    home.with(
        MAIN,
        RealSentinel.listening(folder)
            + "# was: retired\n"
            + ORDERS
            + "sentinel known-replica orders 127.0.0.1 2\ninclude more.conf\nmetrics-port 9\n");
    source = home.source().withStateDirectory(Files.createDirectory(home.path("state")));
    file = ConfigFile.open(source, () -> ID);
    assertThat(file.outdatedSettings()).isEmpty();
    state =
        StateChanges.set(
            StateChanges.failOver(
                StateChanges.learn(
                    file.config().state(),
                    "orders",
                    new Endpoint("127.0.0.1", 4),
                    new Peer("b".repeat(40), new Endpoint("127.0.0.1", 3))),
                "orders",
                REPLICA,
                4),
            "orders",
            s -> s.withGuard(new Guard(1, 10)));
    assertThat(file.save(state).isSaved()).isTrue();
    assertThat(file.outdatedSettings()).isEmpty();
    state =
        StateChanges.set(
            state, "orders", s -> s.withAuth(Credentials.NONE.withPassword("s3cret \u00e9")));
    List<String> admin =
        List.of(
            "admin",
            "on",
            ">s3cret",
            "+sentinel|masters",
            "+sentinel|status",
            "(+sentinel|proxy +ping)");
    assertThat(file.save(state, Map.of("user", List.of(admin))).isSaved()).isTrue();
  }

  private ConfigText text() throws ConfigException {
    return EffectiveConfig.read(source).text();
  }

  private static String string(ConfigText text) {
    return new String(text.toBytes(), ISO_8859_1);
  }

  @Test
  void theTextAloneGivesTheSameState() throws Exception {
    String text = string(text().inAscii());

    assertThat(text).matches("[ -~\n]*").doesNotContain("include", ">retired");
    assertThat(new ConfigDirectory(folder.resolve("copy")).readText(text).state()).isEqualTo(state);
  }

  @Test
  void itIncludesVotesThatOnlyTheVoteFileHas() throws Exception {
    ConfigFileStateStore store = new ConfigFileStateStore(ConfigFile.open(source, () -> ID));
    store.open();
    store.save(StateChanges.failOver(state, "orders", new Endpoint("127.0.0.1", 4), 9), false);

    assertThat(string(text())).contains("monitor orders 127.0.0.1 4 2", "current-epoch 9");
  }

  @Test
  void aCopyForANewSupervisorHasTheCurrentMasterAndNoState() throws Exception {
    assertThat(string(text().withoutState()))
        .contains("monitor orders 127.0.0.1 2 2", "min-replicas-to-write orders 1")
        .doesNotContain("myid", "epoch", "known-");
  }

  @Test
  void secretsAreMaskedAlsoInComments() throws Exception {
    assertThat(string(text().withoutSecrets()))
        .contains("auth-pass orders ******", "user admin on >****** +sentinel|masters")
        .doesNotContain("s3cret", "retired");
  }

  @Test
  @NeedsRedis
  void redisSentinelStartsOnItsDialectWithTheSameIdAndMaster() throws Exception {
    RedisSentinelDialect dialect = new RedisSentinelDialect(Set.of());
    home.with(MAIN, string(dialect.convert(text())));

    assertThat(dialect.omitted())
        .containsExactly(
            "+sentinel|proxy", "+sentinel|status", "metrics-port", "min-replicas-to-write");
    try (RealSentinel real = RealSentinel.start(folder, List.of())) {
      assertThat(real.accepts()).as(real.log()).isTrue();
      assertThat(real.ask("SENTINEL MYID")).contains(ID);
      assertThat(real.ask("SENTINEL GET-MASTER-ADDR-BY-NAME orders")).contains("\r\n2\r\n");
    }
  }

  @Test
  void theFileIsOutOfDateUntilItIsReplacedByTheText() throws Exception {
    assertThat(file.outdatedSettings()).contains("auth-pass for 'orders', user");
    assertThat(ConfigFile.open(source, () -> ID).outdatedSettings()).isPresent();

    home.with(MAIN, string(text()));

    ConfigFile restarted = ConfigFile.open(source, () -> ID);
    assertThat(restarted.outdatedSettings()).isEmpty();
    assertThat(restarted.config().state()).isEqualTo(state);
  }

  @Test
  void aFailoverAfterTheFileWasReplacedWins() throws Exception {
    home.with(MAIN, string(text()));
    Endpoint next = new Endpoint("127.0.0.1", 4);

    assertThat(file.save(StateChanges.failOver(state, "orders", next, 5)).isSaved()).isTrue();

    var master = ConfigFile.open(source, () -> ID).config().state().primaries().get(0);
    assertThat(master.address()).isEqualTo(next);
    assertThat(master.configEpoch().value()).isEqualTo(5);
  }
}
