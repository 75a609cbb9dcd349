package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ID;
import static io.sentinelha.core.config.ConfigDirectory.MAIN;
import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator changes the file of a running supervisor, which then saves. */
class OperatorEditsTest {

  private static final Endpoint REPLICA = new Endpoint("127.0.0.1", 2);
  private static final Peer PEER = new Peer("peer", new Endpoint("127.0.0.1", 3));
  private static final String BILLING = "sentinel monitor billing 127.0.0.1 11 2\n";

  @TempDir Path folder;
  private ConfigDirectory home;
  private ConfigFile file;
  private DurableState running;

  @BeforeEach
  void startWithOneMaster() throws ConfigException {
    start(ORDERS);
  }

  private void start(String content) throws ConfigException {
    home = new ConfigDirectory(folder).with(MAIN, content);
    file = home.open();
    running = file.config().state();
    save(state -> StateChanges.learn(state, "orders", REPLICA, PEER));
  }

  /** Saves twice, because an edit must outlast the save that finds it. */
  private DurableState save(UnaryOperator<DurableState> change) throws ConfigException {
    running = change.apply(running);
    assertThat(file.save(running)).isEqualTo(new SaveResult.Saved());
    assertThat(file.save(running)).isEqualTo(new SaveResult.Saved());
    return SentinelConfig.read(home.source(), () -> "f".repeat(40)).state();
  }

  private DurableState saveAfter(String edited) throws ConfigException {
    home.with(MAIN, edited);
    return save(state -> state);
  }

  private Primary orders(DurableState state) {
    return state.primaries().get(0);
  }

  @Test
  void aTemplateKeepsItsSettingsAndGetsTheLearnedStateBack() throws Exception {
    start(ORDERS + "sentinel down-after-milliseconds orders 5000\nsentinel auth-pass orders x\n");
    save(state -> StateChanges.failOver(state, "orders", REPLICA, 4));

    DurableState next =
        saveAfter(
            ORDERS.replace("1 2", "1 3")
                + "sentinel down-after-milliseconds orders 7000\nsentinel announce-port 5\n"
                + BILLING
                + "sentinel parallel-syncs billing 4\n");

    assertThat(next.myId()).isEqualTo(ID);
    assertThat(next.identity().announcePort()).isEqualTo(5);
    assertThat(next.primaries().get(1).settings().parallelSyncs()).isEqualTo(4);
    Primary orders = orders(next);
    assertThat(orders.settings().quorum()).isEqualTo(3);
    assertThat(orders.settings().downAfterMillis()).isEqualTo(7000);
    assertThat(orders.settings().auth().password()).isEmpty();
    assertThat(orders)
        .usingRecursiveComparison()
        .ignoringFields("settings")
        .isEqualTo(orders(running));
    assertThat(home.path(MAIN + ".state.json")).doesNotExist();
  }

  @Test
  void aLaterCommandSupersedesOnlyTheEditOfItsOwnSetting() throws Exception {
    saveAfter(ORDERS + "sentinel parallel-syncs orders 2\nsentinel failover-timeout orders 9\n");

    Primary orders = orders(save(s -> StateChanges.set(s, "orders", o -> o.withParallelSyncs(3))));

    assertThat(orders.settings().parallelSyncs()).isEqualTo(3);
    assertThat(orders.settings().failoverTimeoutMillis()).isEqualTo(9);
  }

  @Test
  void aLineBeatsAnEarlierValueInTheStateFile() throws Exception {
    save(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 5))));

    DurableState next = saveAfter(ORDERS + "sentinel min-replicas-to-write orders 1\n");

    assertThat(orders(next).settings().guard()).isEqualTo(new Guard(1, 5));
  }

  @Test
  void aDeletedMasterStaysDeletedThroughItsFailover() throws Exception {
    start(ORDERS + BILLING);
    saveAfter(BILLING);

    DurableState next = save(state -> StateChanges.failOver(state, "orders", REPLICA, 4));

    assertThat(next.primaries()).extracting(Primary::name).containsExactly("billing");
    assertThat(next.currentEpoch().value()).isEqualTo(4);
  }

  @Test
  void aMasterThatWasMovedGetsNeitherTheOldReplicasNorTheirFailover() throws Exception {
    saveAfter("sentinel monitor orders 127.0.0.1 9 2\n");

    Primary orders = orders(save(state -> StateChanges.failOver(state, "orders", REPLICA, 4)));

    assertThat(orders.address().port()).isEqualTo(9);
    assertThat(orders.replicas()).isEmpty();
    assertThat(orders.configEpoch().value()).isZero();
    assertThat(orders.leaderEpoch().value()).isEqualTo(4);
  }

  @Test
  void aTemplateThatNamesTheMasterByItsHostNameKeepsALaterFailover() throws Exception {
    home.with(MAIN, "sentinel monitor orders localhost 1 2\n");

    Primary orders = orders(save(state -> StateChanges.failOver(state, "orders", REPLICA, 4)));

    assertThat(orders).isEqualTo(orders(running));
  }

  @Test
  void aTemplateWithAFixedIdGetsTheKnownNodesBack() throws Exception {
    assertThat(saveAfter("sentinel myid " + ID + "\n" + ORDERS)).isEqualTo(running);
  }

  @Test
  void aTemplateAddsItsOwnNodesToTheKnownOnes() throws Exception {
    String nodes =
        """
        sentinel known-replica orders 127.0.0.1 7
        sentinel known-sentinel orders 127.0.0.1 3 earlier
        sentinel known-sentinel orders 127.0.0.1 8 added
        """;

    Primary orders = orders(saveAfter(ORDERS + nodes));

    assertThat(orders.replicas()).extracting(Endpoint::port).containsExactlyInAnyOrder(2, 7);
    assertThat(orders.peers()).extracting(Peer::runId).containsExactly("peer", "added");
  }

  @Test
  void anEditedUserSurvivesACommandForAnother() throws Exception {
    start(ORDERS + "user alice on >old\nuser bob off\nloglevel notice\n");
    List<String> alice = List.of("alice", "on", "#" + DefaultUser.hash("old"));
    file.startsWithUsers(List.of(alice, List.of("bob", "off")));
    file.save(running, Map.of("loglevel", List.of(List.of("debug"))));
    saveAfter(ORDERS + "user alice on >new\nuser bob off\nuser carol off\nloglevel warning\n");

    file.save(running, Map.of("user", List.of(alice, List.of("bob", "on"))));

    assertThat(home.lines(MAIN))
        .containsSequence(
            "user alice on >new", "user bob on", "user carol off", "loglevel warning");

    file.save(running, Map.of("user", List.of(List.of("alice", "off"), List.of("bob", "on"))));

    assertThat(home.lines(MAIN))
        .containsSequence("user alice off", "user bob on", "user carol off");
  }

  @Test
  void optionsKeepTheirSpellingAndAreNotCopiedFromAnInclude() throws Exception {
    new ConfigDirectory(folder).with("secret.conf", "sentinel auth-pass orders s3cret\n");
    String own = ORDERS + "SENTINEL  auth-user orders \"admin\"\ninclude secret.conf\n";

    start(own);

    assertThat(home.text(MAIN)).startsWith(own).doesNotContain("s3cret");
  }

  @Test
  void aScriptThatIsNotInstalledYetKeepsItsLine() throws Exception {
    String edited = ORDERS + "sentinel notification-script orders /not/yet\n";
    home.with(MAIN, edited);

    assertThat(file.save(running)).isEqualTo(new SaveResult.Saved());

    assertThat(home.text(MAIN)).startsWith(edited);
  }

  @Test
  void anInvalidMasterIsCommentedOutWithItsOptions() throws Exception {
    DurableState next =
        saveAfter(ORDERS + "sentinel monitor new 127.0.0.1 x 2\nsentinel parallel-syncs new 2\n");

    assertThat(next).isEqualTo(running);
    assertThat(home.text(MAIN))
        .contains("# ??? sentinel monitor new", "# ??? sentinel parallel-syncs new 2");
  }

  @Test
  void aTruncatedFileIsNoEdit() throws Exception {
    start("port 5\n" + ORDERS);

    assertThat(saveAfter("")).isEqualTo(running);
    assertThat(home.text(MAIN)).startsWith("port 5\n");
  }
}
