package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ID;
import static io.sentinelha.core.config.ConfigDirectory.MAIN;
import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateFileTest {

  private static final String SIDE = MAIN + ".state.json";
  private static final Endpoint OTHER = new Endpoint("127.0.0.1", 2);

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  private DurableState saved(UnaryOperator<DurableState> change, String... arguments)
      throws ConfigException {
    ConfigFile file = home.open(arguments);
    DurableState next = change.apply(file.config().state());
    assertThat(file.save(next)).isEqualTo(new SaveResult.Saved());
    assertThat(home.read(arguments).state()).isEqualTo(next);
    return next;
  }

  private List<String> warnings() throws ConfigException {
    return home.read().warnings().stream().map(Problem::toString).toList();
  }

  @Test
  void theLevelNoneDiffersFromNoLevel() throws ConfigException {
    home.with(MAIN, ORDERS);
    for (WriteSafety level : List.of(WriteSafety.NONE, WriteSafety.UNSET)) {
      saved(state -> StateChanges.set(state, "orders", s -> s.withWriteSafety(level)));
    }
    home.with(MAIN, ORDERS + "sentinel write-safety orders none\n");
    assertThat(level()).isEqualTo(WriteSafety.NONE);
    saved(state -> StateChanges.failOver(state, "orders", OTHER, 1));
    assertThat(level()).isEqualTo(WriteSafety.NONE);
    saved(state -> StateChanges.set(state, "orders", s -> s.withWriteSafety(WriteSafety.UNSET)));
  }

  /** Release 1.5.0 saved the same state file with and without that line. */
  @Test
  void aLevelThatWasSetOverALineWithNoneSurvivesTheUpgrade() throws ConfigException {
    home.with(MAIN, ORDERS);
    saved(state -> StateChanges.set(state, "orders", s -> s.withWriteSafety(WriteSafety.GUARDED)));
    assertThat(home.text(SIDE)).contains("guarded");

    home.with(MAIN, home.text(MAIN) + "sentinel write-safety orders none\n");

    assertThat(level()).isEqualTo(WriteSafety.GUARDED);
  }

  private WriteSafety level() throws ConfigException {
    return home.read().state().primaries().getFirst().settings().writeSafety();
  }

  @Test
  void aPauseIsKeptUntilItIsOver() throws ConfigException {
    home.with(MAIN, ORDERS);
    for (String reason : List.of("new racks, 'two' of them", "")) {
      Optional<DurableState.Pause> pause =
          Optional.of(new DurableState.Pause(1_800_000_000_000L, 1_800_000_300_000L, reason));

      saved(state -> StateChanges.pause(state, "orders", pause));
      assertThat(home.text(MAIN)).doesNotContain("pause");
      assertThat(home.path(SIDE)).exists();

      saved(state -> StateChanges.pause(state, "orders", Optional.empty()));
      assertThat(home.path(SIDE)).doesNotExist();
    }
  }

  @Test
  void removalsAreKeptWhereRedisSentinelDoesNotReadThem() throws ConfigException {
    home.with(MAIN, ORDERS);
    List<Removal> removals =
        List.of(
            new Removal(Removal.Kind.REPLICA, "[::1]:6380", 8, Removal.State.DETACHED),
            new Removal(Removal.Kind.SUPERVISOR, "a".repeat(40), 7, Removal.State.RETURNED));

    saved(state -> StateChanges.removals(state, "orders", removals));
    assertThat(home.text(MAIN)).doesNotContain("removal");
    assertThat(home.read().state().primaries().get(0).removals()).isEqualTo(removals);
  }

  /** A release refuses unknown directives, but ignores unknown keys beside them. */
  @Test
  void aViewIsKeptWhereEarlierReleasesIgnoreIt() throws ConfigException {
    home.with(MAIN, ORDERS);
    String text = "88/12.4071.0;1,a@10.0.0.1:6379,b@[::1]:6379";

    saved(state -> StateChanges.view(state, "orders", ViewText.view(text)));

    assertThat(home.text(MAIN)).doesNotContain(text);
    assertThat(home.text(SIDE))
        .contains("\"views\"", "\"version\" : 1")
        .doesNotContain("primaries");
    assertThat(home.read().state().primaries().get(0).view()).isEqualTo(ViewText.view(text));
  }

  private ConfigFile withStateFileRefused(BooleanSupplier isFull) throws ConfigException {
    home.with(MAIN, ORDERS);
    FileOps refusing =
        new FileOps() {
          @Override
          public void rename(Path from, Path to) throws IOException {
            if (to.endsWith(SIDE) && isFull.getAsBoolean()) {
              throw new IOException("No space left on device");
            }
            super.rename(from, to);
          }
        };
    return ConfigFile.open(home.source(), () -> "a".repeat(40), refusing);
  }

  @Test
  void anUnsavedViewIsReportedAndSavedBeforeTheSupervisorStops() throws Exception {
    AtomicBoolean isFull = new AtomicBoolean(true);
    ConfigFile file = withStateFileRefused(isFull::get);
    ConfigFileStateStore store = new ConfigFileStateStore(file);
    Optional<View> view = ViewText.view("88/1.2.0;1,a@host:1");
    store.save(StateChanges.view(file.config().state(), "orders", view), false);
    assertThat(file.isViewUnsaved()).isTrue();

    isFull.set(false);
    store.close();

    assertThat(file.isViewUnsaved()).isFalse();
    assertThat(home.read().state().primaries().get(0).view()).isEqualTo(view);
  }

  @Test
  void aStateFileThatCannotBeWrittenFailsASaveUnlessItOnlyLacksAView() throws Exception {
    ConfigFile file = withStateFileRefused(() -> true);
    DurableState state =
        StateChanges.view(file.config().state(), "orders", ViewText.view("88/1.2.0;1,a@host:1"));
    Optional<DurableState.Pause> pause = Optional.of(new DurableState.Pause(1, 2, "upgrade"));

    assertThat(file.save(state).isSaved()).isTrue();
    assertThat(file.save(StateChanges.pause(state, "orders", pause)).isSaved()).isFalse();
  }

  @Test
  void theRecordOfTheCopiesIsSavedButFailsNoSave() throws Exception {
    AtomicBoolean isFull = new AtomicBoolean(true);
    ConfigFile file = withStateFileRefused(isFull::get);
    Map<Endpoint, SavedCopy> copies =
        Map.of(
            new Endpoint("10.0.0.1", 6379),
            new SavedCopy(CopyState.CURRENT, "a".repeat(40), "b".repeat(40)),
            new Endpoint("::1", 6380),
            SavedCopy.of(CopyState.GIVEN_UP));
    DurableState state = StateChanges.copies(file.config().state(), "orders", copies);
    assertThat(file.save(state).isSaved()).isTrue();
    assertThat(file.isViewUnsaved()).isTrue();

    isFull.set(false);
    assertThat(file.save(state).isSaved()).isTrue();

    assertThat(home.read().state().primaries().get(0).copies()).isEqualTo(copies);
  }

  @Test
  void theMarksOfAStockGroupAreSavedButFailNoSave() throws Exception {
    AtomicBoolean isFull = new AtomicBoolean(true);
    ConfigFile file = withStateFileRefused(isFull::get);
    DurableState before = file.config().state();
    DurableState.Primary p = before.primaries().get(0);
    StockMemory memory = StockMemory.NONE.vouching(true);
    DurableState.Primary marked =
        new DurableState.Primary(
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
            p.role(),
            p.lineChange(),
            memory,
            p.copies());
    DurableState state =
        new DurableState(before.myId(), before.currentEpoch(), before.identity(), List.of(marked));
    assertThat(file.save(state).isSaved()).isTrue();

    isFull.set(false);
    assertThat(file.save(state).isSaved()).isTrue();
    assertThat(home.read().state().primaries().get(0).stock()).isEqualTo(memory);
  }

  @Test
  void ownDirectiveIsChangedWhereTheOperatorPutIt() throws ConfigException {
    home.with(MAIN, ORDERS + "sentinel min-replicas-to-write orders 1\n");

    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 10))));

    assertThat(home.text(MAIN)).contains("sentinel min-replicas-to-write orders 2\n");
    assertThat(home.path(SIDE)).doesNotExist();
  }

  @Test
  void ownDirectiveWithoutLineGoesToTheStateFile() throws ConfigException {
    home.with(MAIN, ORDERS);

    saved(state ->
        StateChanges.set(
            state, "orders", s -> s.withGuard(new Guard(2, 5)).withRefusedDownAfterMillis(300)));

    assertThat(home.text(MAIN)).doesNotContain("min-replicas").doesNotContain("refused");
    assertThat(home.text(SIDE))
        .isEqualTo(
            """
            {
              "format" : "sentinel-ha-state",
              "version" : 1,
              "revision" : 2,
              "primaries" : {
                "orders" : {
                  "connection-refused-down-after-milliseconds" : {
                    "value" : [ [ "300" ] ],
                    "over" : [ [ "0" ] ]
                  },
                  "min-replicas-to-write" : {
                    "value" : [ [ "2" ] ],
                    "over" : [ [ "0" ] ]
                  },
                  "min-replicas-max-lag" : {
                    "value" : [ [ "5" ] ],
                    "over" : [ [ "10" ] ]
                  }
                }
              }
            }
            """);
  }

  @Test
  void stateFileGoesWhenItHasNothingToSay() throws ConfigException {
    home.with(MAIN, ORDERS);
    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 10))));
    assertThat(home.path(SIDE)).exists();

    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(Guard.OFF)));

    assertThat(home.path(SIDE)).doesNotExist();
  }

  @Test
  void anEmptyValueRemovesAnyOptionThatAnEarlierReleaseMayNotKnow() throws Exception {
    home.with(MAIN, ORDERS);
    PrimarySettings settings = home.read().state().primaries().get(0).settings();
    settings = settings.withMaxFailoverDelayMillis(0).withGuard(new Guard(2, 5));
    PrimarySettings changed = settings.withPriorityMaxLagMillis(1).withPostponesOnWrites(false);
    saved(state -> StateChanges.set(state, "orders", s -> changed));

    settings = changed;
    for (Directive option : Directives.of(Directive.Scope.PRIMARY)) {
      if (option.effect() == Directive.Effect.OWN && ConfigSnapshot.isOption(option)) {
        settings = SettingOptions.apply(settings, List.of(option.name(), ""), 0).settings();
      }
    }
    PrimarySettings unset = settings;
    saved(state -> StateChanges.set(state, "orders", s -> unset));

    assertThat(home.path(SIDE)).doesNotExist();
  }

  @Test
  void stateFileCanBeReadByItsOwnerAlone() throws Exception {
    home.with(MAIN, ORDERS);
    Files.setPosixFilePermissions(home.path(MAIN), PosixFilePermissions.fromString("rw-r--r--"));

    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 10))));

    assertThat(Files.getPosixFilePermissions(home.path(SIDE)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void operatorsLineWinsOverAnEarlierRunTimeValue() throws Exception {
    home.with(MAIN, ORDERS);
    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 10))));
    home.with(MAIN, home.text(MAIN) + "sentinel min-replicas-to-write orders 1\n");

    assertThat(home.read().state().primaries().get(0).settings().guard())
        .isEqualTo(new Guard(1, 10));
    assertThat(warnings())
        .singleElement()
        .asString()
        .endsWith(
            "sentinel.conf.state.json: min-replicas-to-write for 'orders' is ignored: the"
                + " configuration was changed after this value was set at run time");
  }

  @Test
  void masterThatIsNoLongerWatchedIsForgotten() throws Exception {
    home.with(MAIN, ORDERS);
    saved(state -> StateChanges.set(state, "orders", s -> s.withGuard(new Guard(2, 10))));
    home.with(MAIN, "sentinel monitor billing 127.0.0.1 1 1\n");

    assertThat(warnings())
        .singleElement()
        .asString()
        .endsWith(" for 'orders' is ignored: this master is no longer monitored");
  }

  // Masters of included files.

  private void include(String content) {
    home.with(MAIN, "include more.conf\n").with("more.conf", content);
  }

  @Test
  void includedMasterGetsNoLineInTheMainFile() throws ConfigException {
    include(ORDERS);

    saved(state -> state);

    assertThat(home.text(MAIN))
        .isEqualTo(
            """
            include more.conf

            # Generated by CONFIG REWRITE
            sentinel myid %s
            sentinel current-epoch 0
            """
                .formatted(ID));
    assertThat(home.path(SIDE)).doesNotExist();
  }

  @Test
  void stateOfAnIncludedMasterIsKeptBesides() throws ConfigException {
    include(ORDERS + "sentinel auth-pass orders x\n");

    DurableState switched =
        saved(state ->
            StateChanges.failOver(
                StateChanges.learn(
                    StateChanges.set(state, "orders", s -> s.withDownAfterMillis(5)),
                    "orders",
                    OTHER,
                    new Peer("peer", new Endpoint("127.0.0.1", 3))),
                "orders",
                OTHER,
                4));

    assertThat(home.text(MAIN)).doesNotContain("orders");
    assertThat(home.text("more.conf")).isEqualTo(ORDERS + "sentinel auth-pass orders x\n");
    assertThat(saved(state -> state)).isEqualTo(switched);
    assertThat(saved(state -> state)).isEqualTo(switched);
  }

  @Test
  void changedIncludeWinsForTheAddressButNoVoteIsForgotten() throws Exception {
    include(ORDERS);
    saved(state -> StateChanges.failOver(state, "orders", OTHER, 4));
    include("sentinel monitor orders 127.0.0.1 9 2\n");
    home.with(MAIN, "include more.conf\nsentinel myid " + ID + "\n");

    DurableState state = home.read().state();

    assertThat(state.primaries().get(0).address()).isEqualTo(new Endpoint("127.0.0.1", 9));
    assertThat(state.primaries().get(0).configEpoch().value()).isZero();
    assertThat(state.primaries().get(0).leaderEpoch().value()).isEqualTo(4);
    assertThat(state.currentEpoch().value()).isEqualTo(4);
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("monitor for 'orders' is ignored: the configuration was changed");
  }

  @Test
  void changedQuorumInAnIncludeDoesNotBringTheOldAddressBack() throws Exception {
    include(ORDERS);
    saved(state -> StateChanges.failOver(state, "orders", OTHER, 4));
    home.with("more.conf", "sentinel monitor orders 127.0.0.1 1 3\n");

    DurableState.Primary master = home.read().state().primaries().get(0);

    assertThat(master.address()).isEqualTo(OTHER);
    assertThat(master.settings().quorum()).isEqualTo(3);
  }

  @Test
  void includeThatIsAddedByHandIsLeftToTheNextStart() throws Exception {
    home.with(MAIN, ORDERS);
    ConfigFile file = home.open();
    home.with("more.conf", "sentinel monitor extra 127.0.0.1 9 1\n");
    home.with(MAIN, ORDERS + "include more.conf\n");

    assertThat(file.save(file.config().state())).isEqualTo(new SaveResult.Saved());

    assertThat(home.path(SIDE)).doesNotExist();
    assertThat(home.read().state().primaries())
        .extracting(DurableState.Primary::name)
        .containsExactly("orders", "extra");
  }

  @Test
  void unusableIncludeThatIsAddedByHandDoesNotKeepTheStateFromBeingSaved() throws Exception {
    home.with(MAIN, ORDERS);
    ConfigFile file = home.open();
    home.with("more.conf", "maxclients 5\ninclude deep.conf\n").with("deep.conf", "port x\n");
    home.with(MAIN, ORDERS + "include more.conf\n");

    assertThat(file.save(file.config().state())).isEqualTo(new SaveResult.Saved());

    assertThat(home.text(MAIN)).startsWith(ORDERS + "# ??? include more.conf\n");
    assertThat(home.read().state()).isEqualTo(file.config().state());
  }

  @Test
  void removedIncludedMasterStaysAway() throws ConfigException {
    include(ORDERS + "sentinel parallel-syncs orders 3\n");
    home.with(MAIN, "include more.conf\nsentinel auth-pass orders x\n");

    saved(state -> StateChanges.remove(state, "orders"));

    assertThat(home.text(MAIN)).doesNotContain("orders");
    assertThat(home.text(SIDE)).contains("\"removed\" : [ \"orders\" ]");
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("more.conf:1: monitor for 'orders' is ignored: the master was removed");
    saved(state -> state);
    saved(state -> StateChanges.add(state, "orders", OTHER, 1));
    assertThat(home.text(SIDE)).doesNotContain("removed");
  }

  @Test
  void removedMasterWithSettingsInAnIncludeDoesNotBreakTheNextStart() throws ConfigException {
    home.with(MAIN, ORDERS + "include more.conf\n");
    home.with("more.conf", "sentinel parallel-syncs orders 3\n");

    saved(state -> StateChanges.remove(state, "orders"));

    assertThat(home.text(SIDE)).contains("\"removed\" : [ \"orders\" ]");
    saved(state -> state);
  }

  @Test
  void includedReplicaIsNotWrittenASecondTime() throws ConfigException {
    home.with(MAIN, ORDERS + "include more.conf\n");
    home.with("more.conf", "sentinel known-replica orders 2001:DB8:0::1 2\n");

    saved(state -> StateChanges.learn(state, "orders", OTHER, new Peer("p", OTHER)));

    assertThat(home.text(MAIN))
        .doesNotContain("2001")
        .contains("sentinel known-replica orders 127.0.0.1 2\n");
  }

  @Test
  void includedReplicaThatIsNoneAnyMoreStaysAway() throws ConfigException {
    home.with(MAIN, ORDERS + "include more.conf\n");
    home.with("more.conf", "sentinel known-replica orders 127.0.0.1 2\n");

    DurableState switched = saved(state -> StateChanges.failOver(state, "orders", OTHER, 1));
    saved(state ->
        StateChanges.learn(state, "orders", new Endpoint("127.0.0.1", 8), new Peer("p", OTHER)));

    assertThat(switched.primaries().get(0).replicas())
        .containsExactly(new Endpoint("127.0.0.1", 1));
  }

  @Test
  void laterIncludeDoesNotTakeAChangeBack() throws ConfigException {
    home.with(MAIN, ORDERS + "sentinel auth-pass orders x\nloglevel notice\ninclude more.conf\n");
    home.with("more.conf", "sentinel auth-pass orders y\nloglevel warning\n");
    ConfigFile file = home.open();
    DurableState next =
        StateChanges.set(
            file.config().state(), "orders", s -> s.withAuth(Credentials.NONE.withPassword("z")));

    file.save(next, Map.of("loglevel", List.of(List.of("debug"))));

    assertThat(home.read().state()).isEqualTo(next);
    assertThat(home.read().server().logging().level()).isEqualTo(ServerSettings.LogLevel.DEBUG);
    saved(state -> state);
    assertThat(home.read().server().logging().level()).isEqualTo(ServerSettings.LogLevel.DEBUG);
  }

  @Test
  void usersOfAnIncludeAreReplacedAsAWhole() throws ConfigException {
    home.with(MAIN, ORDERS + "include more.conf\n");
    home.with("more.conf", "user alice on >x +@all\nuser bob off\n");
    ConfigFile file = home.open();

    file.save(file.config().state(), Map.of("user", List.of(List.of("alice", "on", "nopass"))));

    assertThat(home.read().server().users().rules())
        .containsOnly(Map.entry("alice", List.of("on", "nopass")));
    assertThat(home.text("more.conf")).contains("bob");
  }

  @Test
  void commandLineIsTreatedLikeAnInclude() throws ConfigException {
    home.with(MAIN, "");
    String[] arguments = {"--sentinel", "monitor", "orders", "127.0.0.1", "1", "2", "--port", "5"};

    saved(state -> StateChanges.failOver(state, "orders", OTHER, 1), arguments);

    assertThat(home.text(MAIN)).doesNotContain("orders").doesNotContain("port");
    saved(state -> state, arguments);
  }

  @Test
  void identityGivenElsewhereCanBeChangedToo() throws ConfigException {
    home.with(MAIN, "include more.conf\n" + ORDERS);
    home.with("more.conf", "sentinel announce-ip 10.0.0.1\nsentinel current-epoch 3\n");

    saved(state ->
        new DurableState(
            state.myId(),
            state.currentEpoch().next(),
            DurableState.Identity.DEFAULT,
            state.primaries()));

    assertThat(home.text(SIDE)).contains("announce-ip");
  }

  // A configuration that is never written.

  private ConfigSource fixed() {
    return home.source().withStateDirectory(Path.of("state"));
  }

  private DurableState savedFixed(UnaryOperator<DurableState> change) throws ConfigException {
    ConfigFile file = ConfigFile.open(fixed(), () -> ID);
    DurableState next = change.apply(file.config().state());
    assertThat(file.save(next)).isEqualTo(new SaveResult.Saved());
    assertThat(SentinelConfig.read(fixed(), () -> "other").state()).isEqualTo(next);
    return next;
  }

  @Test
  void withAStateDirectoryTheFileIsNeverTouched() throws Exception {
    String before = ORDERS + "sentinel monitor billing 127.0.0.1 5 1\nport 5\n";
    home.with(MAIN, before);
    Files.createDirectory(folder.resolve("state"));

    savedFixed(state -> state);
    savedFixed(state -> StateChanges.failOver(state, "orders", OTHER, 3));
    savedFixed(state -> StateChanges.remove(state, "billing"));
    savedFixed(state -> StateChanges.add(state, "new", OTHER, 2));
    savedFixed(state ->
        StateChanges.set(
            StateChanges.learn(state, "new", new Endpoint("127.0.0.1", 9), new Peer("p", OTHER)),
            "new",
            s -> s.withDownAfterMillis(7).withAuth(Credentials.NONE.withPassword("p w"))));

    assertThat(home.text(MAIN)).isEqualTo(before);
    assertThat(home.path(SIDE)).doesNotExist();
    assertThat(folder.resolve("state/" + SIDE)).exists();
  }

  @Test
  void stateDirectoryMustBeThere() {
    home.with(MAIN, ORDERS);

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> ConfigFile.open(fixed(), () -> ID))
        .withMessageContaining("/state: must be a writable directory");
  }

  // Damage.

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{ | :1: is not JSON at column",
        "[] | is damaged: \"format\" is not sentinel-ha-state; restore the file, or delete it",
        "{\"format\":\"sentinel-ha-state\",\"version\":2} | is damaged: \"version\" is not 1:"
            + " another release wrote it",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"primaries\":[]} | is damaged:"
            + " \"primaries\" is not an object",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"removed\":5} | is damaged: \"removed\""
            + " is not a list",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"removed\":[5]} | is damaged: \"removed\""
            + " contains a value that is not a string",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"server\":{\"loglevel\":{}}} | is damaged:"
            + " \"server.loglevel.value\" is not a list",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"server\":{\"x\":{\"value\":[],"
            + "\"over\":[]}}} | x is not a known directive: a different release wrote this file",
        "{\"format\":\"sentinel-ha-state\",\"version\":1,\"primaries\":{\"orders\":{\"auth-pass\":"
            + "{\"value\":[[\"a\",\"s3cret\"]],\"over\":[]}}}} | auth-pass for 'orders' takes"
            + " <name> <password>: got 2 arguments",
      })
  void damagedStateFileIsRefused(String content, String problem) {
    home.with(SIDE, content);

    assertThat(home.problems(ORDERS))
        .singleElement()
        .asString()
        .contains(SIDE)
        .contains(problem)
        .doesNotContain("s3cret");
  }

  @Test
  void damageIsReportedTogetherWithTheFilesOwnProblems() {
    home.with(SIDE, "{");

    assertThat(home.problems("port x")).hasSize(2);
  }

  @Test
  void aScriptThatHasGoneDoesNotPreventSaving() throws Exception {
    Path script = Files.writeString(folder.resolve("notify"), "#!/bin/sh\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    ConfigFile file =
        home.with(MAIN, ORDERS + "sentinel notification-script orders " + script + "\n").open();
    Files.delete(script);
    assertThat(file.save(file.config().state())).isEqualTo(new SaveResult.Saved());
    assertThat(home.text(MAIN)).contains(script.toString());
  }

  @Test
  void aValueThatWasOverruledDoesNotComeBack() throws ConfigException {
    home.with(MAIN, ORDERS);
    ConfigFile first = home.open("--requirepass", "first");
    first.save(first.config().state(), Map.of("requirepass", List.of(List.of("revoked"))));
    assertThat(home.read("--requirepass", "first").server().requirePass()).contains("revoked");
    saved(state -> state, "--requirepass", "new");
    assertThat(home.read("--requirepass", "new").server().requirePass()).contains("new");
  }
}
