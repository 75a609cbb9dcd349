package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ID;
import static io.sentinelha.core.config.ConfigDirectory.MAIN;
import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.state.StateDelta;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Votes and addresses are durable after one write, and reach the configuration file later. */
class VoteFileTest {

  private static final String VOTES = MAIN + VoteFile.SUFFIX;
  private static final Endpoint FIRST = new Endpoint("127.0.0.1", 1);
  private static final Endpoint SECOND = new Endpoint("127.0.0.1", 2);
  private static final String CONFIG =
      "sentinel myid " + ID + "\n" + ORDERS + "sentinel known-replica orders 127.0.0.1 2\n";

  @TempDir Path folder;
  private ConfigDirectory home;
  private ConfigSource source;
  private DurableState initial;

  @BeforeEach
  void writeConfiguration() throws Exception {
    home = new ConfigDirectory(folder).with(MAIN, CONFIG);
    source = home.source();
    initial = home.read().state();
  }

  private ConfigFileStateStore start(FileOps files) throws ConfigException {
    ConfigFileStateStore store = new ConfigFileStateStore(ConfigFile.open(source, () -> ID, files));
    store.open();
    return store;
  }

  /** What a supervisor that was killed now would start with. */
  private DurableState afterKill() {
    try {
      return ConfigFile.open(source, () -> ID).config().state();
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }

  private DurableState with(Endpoint master, long configEpoch, long votedIn) {
    StateDelta.Master orders =
        new StateDelta.Master(
            "orders", FIRST, Epoch.ZERO, master, new Epoch(configEpoch), new Epoch(votedIn));
    return new StateDelta(new Epoch(votedIn), List.of(orders)).applyTo(initial);
  }

  private static DurableState with(DurableState state, List<Primary> masters) {
    return new DurableState(state.myId(), state.currentEpoch(), state.identity(), masters);
  }

  @Test
  void aSuccessorThatOpenedEarlyHasTheLastVoteOfAKilledPredecessor() throws Exception {
    ConfigFileStateStore predecessor = start(FileOps.DISK);
    ConfigFile early = home.open();
    predecessor.save(with(FIRST, 0, 1), false);
    assertThat(home.text(MAIN)).isEqualTo(CONFIG);

    ConfigFile locked = early.lockAndRefresh(() -> ID);
    locked.unlock();

    assertThat(locked.config().state()).isEqualTo(with(FIRST, 0, 1));
  }

  @Test
  void unchangedFilesAreNotLoadedAgainUnderTheLock() throws Exception {
    start(FileOps.DISK).save(with(FIRST, 0, 1), false);
    ConfigFile opened = home.open();

    ConfigFile locked = opened.lockAndRefresh(() -> ID);
    locked.unlock();

    assertThat(locked).isSameAs(opened);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void aVoteIsOneWriteWhateverTheNumberOfMasters(int masters) throws Exception {
    StringBuilder text = new StringBuilder(CONFIG);
    for (int i = 1; i < masters; i++) {
      text.append("sentinel monitor other" + i + " 127.0.0.2 " + i + " 2\n");
    }
    initial = home.readText(text.toString()).state();
    List<Integer> writes = new ArrayList<>();
    ConfigFileStateStore store =
        start(
            new FileOps() {
              @Override
              public void writeDurably(Path file, long position, byte[] content)
                  throws IOException {
                writes.add(content.length);
                super.writeDurably(file, position, content);
              }
            });

    store.save(with(FIRST, 0, 1), false);

    assertThat(writes).singleElement().satisfies(bytes -> assertThat(bytes).isLessThan(160));
    assertThat(home.text(MAIN)).isEqualTo(text.toString());
    assertThat(afterKill()).isEqualTo(with(FIRST, 0, 1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKillAtAnyFileOperationLeavesTheLastSavedStateOrTheNext(boolean isReadOnly)
      throws Exception {
    if (isReadOnly) {
      source = source.withStateDirectory(Files.createDirectory(home.path("state")));
    }
    DurableState moved = with(SECOND, 2, 3);
    DurableState addedAgain = with(moved, initial.primaries());
    List<DurableState> allowed = new ArrayList<>(List.of(initial));
    List<DurableState> seen = new ArrayList<>();
    ConfigFileStateStore store =
        start(
            new FailingFileOps(() -> {
              seen.add(afterKill());
              assertThat(afterKill()).isIn(allowed);
            }));

    for (DurableState next :
        List.of(
            with(FIRST, 0, 1),
            with(FIRST, 0, 2),
            with(SECOND, 2, 2),
            moved,
            addedAgain,
            with(FIRST, 0, 4))) {
      allowed.add(next);
      store.save(next, false);
      allowed.remove(0);
      assertThat(afterKill()).isEqualTo(next);
      if (next.equals(with(SECOND, 2, 2))) {
        store.compact();
      }
    }
    store.close();

    assertThat(seen).hasSizeGreaterThan(40);
    assertThat(SentinelConfig.read(source, () -> ID).state()).isEqualTo(with(FIRST, 0, 4));
  }

  @Test
  void aRestartKeepsRecoveredVotesUntilTheConfigurationHasThem() throws Exception {
    start(FileOps.DISK).save(with(SECOND, 1, 1), false);
    List<DurableState> allowed = List.of(with(SECOND, 1, 1), with(SECOND, 1, 2));

    ConfigFileStateStore store =
        start(new FailingFileOps(() -> assertThat(afterKill()).isIn(allowed)));
    assertThat(store.needsCompaction()).isTrue();
    store.save(with(SECOND, 1, 2), false);

    assertThat(home.read().state()).isEqualTo(with(SECOND, 1, 2));
  }

  @Test
  void aCleanStopLeavesOnlyTheConfigurationFile() throws Exception {
    ConfigFileStateStore store = start(FileOps.DISK);
    store.save(with(SECOND, 7, 7), false);

    store.close();

    assertThat(folder.toFile().list()).containsExactly(MAIN);
    assertThat(home.lines(MAIN))
        .contains(
            "sentinel monitor orders 127.0.0.1 2 2",
            "sentinel current-epoch 7",
            "sentinel leader-epoch orders 7");
  }

  @Test
  void anEditOfTheCompactedFileIsNotOverridden() throws Exception {
    ConfigFileStateStore store = start(FileOps.DISK);
    store.save(with(SECOND, 1, 1), false);
    store.compact();

    home.with(MAIN, CONFIG);

    assertThat(afterKill()).isEqualTo(initial);
  }

  @Test
  void anAddressThatWasEditedAfterAKillWinsButTheVoteStays() throws Exception {
    start(FileOps.DISK).save(with(SECOND, 1, 1), false);

    home.with(MAIN, CONFIG.replace("127.0.0.1 1 2", "127.0.0.1 3 2"));

    Primary orders = afterKill().primaries().get(0);
    assertThat(orders.address().port()).isEqualTo(3);
    assertThat(orders.configEpoch()).isEqualTo(Epoch.ZERO);
    assertThat(orders.leaderEpoch()).isEqualTo(new Epoch(1));
  }

  @Test
  void aFailoverDuringTheRewriteForAnEarlierOneSurvivesAKill() {
    StateDelta second = StateDelta.between(initial, with(FIRST, 2, 2)).orElseThrow();

    assertThat(second.applyTo(with(SECOND, 1, 1))).isEqualTo(with(FIRST, 2, 2));
  }

  @Test
  void aVoteRewritesAConfigurationThatWasReplacedByItsTemplate() throws Exception {
    ConfigFileStateStore store = start(FileOps.DISK);
    home.with(MAIN, ORDERS);

    store.save(with(SECOND, 1, 1), false);

    assertThat(SentinelConfig.read(source, () -> "f".repeat(40)).state())
        .isEqualTo(with(SECOND, 1, 1));
  }

  @Test
  void theVotesOfAnotherSupervisorAreIgnored() throws Exception {
    start(FileOps.DISK).save(with(SECOND, 1, 1), false);

    home.with(MAIN, CONFIG.replace(ID, "f".repeat(40)));

    assertThat(afterKill().primaries()).isEqualTo(initial.primaries());
  }

  @Test
  void votesGoOnWhileTheConfigurationCannotBeRewritten() throws Exception {
    FailingFileOps files = new FailingFileOps(() -> {});
    ConfigFileStateStore store = start(files);
    files.failAt(Step.RENAME);

    store.save(with(FIRST, 0, 1), false);
    assertThatIOException().isThrownBy(store::compact);
    store.save(with(SECOND, 1, 1), false);
    store.close();

    assertThat(afterKill()).isEqualTo(with(SECOND, 1, 1));
  }

  @Test
  void afterAFailedSaveOnlyARewriteSucceeds() throws Exception {
    FailingFileOps files = new FailingFileOps(() -> {});
    ConfigFileStateStore store = start(files);
    files.failAt(Step.RENAME);
    assertThatIOException().isThrownBy(() -> store.save(initial, true));

    assertThatIOException().isThrownBy(() -> store.save(initial, false));
  }

  @Test
  void aVoteFailsIfNeitherFileCanBeWritten() throws Exception {
    FailingFileOps files = new FailingFileOps(() -> {});
    ConfigFileStateStore store = start(files);
    files.failAt(Step.SYNC);

    assertThatIOException().isThrownBy(() -> store.save(with(FIRST, 0, 1), false));

    assertThat(afterKill()).isEqualTo(initial);
  }

  @Test
  void aDeletedVoteFileIsCreatedAgain() throws Exception {
    ConfigFileStateStore store = start(FileOps.DISK);
    Files.delete(home.path(VOTES));

    store.save(with(FIRST, 0, 1), false);

    assertThat(home.read().state()).isEqualTo(with(FIRST, 0, 1));
    assertThat(home.path(VOTES)).exists();
  }

  @Test
  void aBindMountedConfigurationGetsEachVoteItself() throws Exception {
    ConfigFileStateStore store =
        start(
            new FileOps() {
              @Override
              public boolean isMountPoint(Path file) {
                return true;
              }
            });

    store.save(with(FIRST, 0, 1), false);

    assertThat(home.read().state()).isEqualTo(with(FIRST, 0, 1));
    assertThat(home.path(VOTES)).doesNotExist();
  }

  @Test
  void aLaterFormatStopsTheStart() throws Exception {
    byte[] body = {0, 0, 0, 2};
    CRC32C crc = new CRC32C();
    crc.update(body);
    ByteBuffer slot = ByteBuffer.allocate(12).putInt(4).putInt((int) crc.getValue()).put(body);
    Files.write(home.path(VOTES), slot.array());

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(home::open)
        .withMessageContainingAll(VOTES, "format 2");
  }
}
