package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigFileStateStore;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.history.FailoverHistory;
import io.sentinelha.core.history.FailoverHistory.Bounds;
import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.testkit.TestResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A supervisor of a lossless group led a switchover to port 6380 in epoch 2. It was killed right
 * after a vote in epoch 9, which only its vote file has.
 */
final class ReleasedSupervisorFilesTest {

  @TempDir private Path directory;

  private Path copy(String release) throws IOException {
    Path home = directory.resolve("home");
    TestResources.copy("io/sentinelha/core/runtime/released/" + release, home);
    return home.resolve("sentinel.conf");
  }

  private static ConfigFile open(Path file) throws ConfigException {
    return ConfigFile.open(ConfigSource.of(file.toString()), () -> "0".repeat(40));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1.0", "1.2.0", "1.3.0", "1.4.0"})
  void theGroupAndTheLastVoteSurviveAStartAndAStop(String release) throws Exception {
    Path file = copy(release);
    ConfigFile opened = open(file);
    DurableState state = opened.config().state();
    DurableState.Primary group = state.primaries().get(0);
    assertThat(state.currentEpoch().value()).isEqualTo(9);
    assertThat(group.leaderEpoch().value()).isEqualTo(9);
    assertThat(group.configEpoch().value()).isEqualTo(2);
    assertThat(group.address()).isEqualTo(new Endpoint("127.0.0.1", 6380));
    assertThat(group.settings().isLossless()).isTrue();
    assertThat(group.replicas()).hasSize(2);
    assertThat(group.peers()).hasSize(2);

    ConfigFileStateStore store = new ConfigFileStateStore(opened);
    store.open();
    store.save(state, true);
    store.close();

    assertThat(file).content().contains("leader-epoch mymaster 9");
    assertThat(open(file).config().state()).isEqualTo(state);
  }

  /**
   * These files are of a lossless group of Redis, after a failover from port 6379 to 6380. The IDs
   * and the offset are from the servers' INFO.
   */
  @Test
  void aLosslessGroupOfRedisKeepsItsWitnessesAndItsLastFailover() throws Exception {
    String former = "2e914a1f24a815d10a36703d5e7a8b7f3b9bfbb4";
    String present = "0ae331c4e9d0df5ef2e58b38700489787bd02fbe";
    Path file = copy("1.4.0-redis");
    ConfigFile opened = open(file);
    DurableState state = opened.config().state();
    StockMemory memory = state.primaries().get(0).stock();

    assertThat(memory.vouches()).isTrue();
    assertThat(memory.witnesses())
        .hasSize(3)
        .contains(
            "21f60dae5a444c1f348e67e2bd286d1d0e4f6ac0", "c4247d9b4c740bb8456ac369b2413343c257ccb1");
    assertThat(memory.forks().forkOf(present)).contains(new Fork(former, present, 4907));
    assertThat(memory.succession())
        .contains(new Succession(1, ReplicationPosition.at(present, 4907), List.of(former), true));
    assertThat(memory.replicaSet()).isEmpty();

    ConfigFileStateStore store = new ConfigFileStateStore(opened);
    store.open();
    store.save(state, true);
    store.close();

    assertThat(open(file).config().state()).isEqualTo(state);
  }

  /** The master at port 6379 was killed, and left the replica set after the failover. */
  @Test
  void aLosslessGroupOfRedisKeepsItsReplicaSet() throws Exception {
    String former = "f4a2c91545a1cf7bea303cfa460303553e47c213";
    String present = "2137a576f9f14ae9be8825877a52f2712838e9c3";
    ServerSet remaining = new ServerSet(List.of("127.0.0.1:6380", "127.0.0.1:6381"), 1);
    Path file = copy("1.5.0-redis");
    ConfigFile opened = open(file);
    DurableState state = opened.config().state();
    StockMemory memory = state.primaries().get(0).stock();

    assertThat(memory.vouches()).isTrue();
    assertThat(memory.witnesses()).hasSize(3).contains("2765d214f931cd1e9089ab078a231cc54bf93cb0");
    assertThat(memory.forks().forkOf(present)).contains(new Fork(former, present, 3669));
    assertThat(memory.succession())
        .contains(new Succession(2, ReplicationPosition.at(present, 3669), List.of(former), true));
    assertThat(memory.replicaSet())
        .contains(
            new ReplicaSetRecord(
                2, "fb8cf32cd704ee3d6a44a6ddc758b84e0e4e49ec", remaining, remaining));

    ConfigFileStateStore store = new ConfigFileStateStore(opened);
    store.open();
    store.save(state, true);
    store.close();
    assertThat(open(file).config().state()).isEqualTo(state);
  }

  /** These files are of a standby whose source had switched over once. */
  @Test
  void aStandbysRoleOpensAndKeepsItsFormBesideANewMemory() throws Exception {
    Path file = copy("1.3.0-standby");
    ConfigFile opened = open(file);
    DurableState state = opened.config().state();
    DurableState.Primary m = state.primaries().get(0);
    assertThat(m.role().record().chosen()).isEqualTo(new GroupRole(1, GroupRole.Kind.STANDBY));
    assertThat(m.role().received()).extracting(Position::offset).containsExactly(30431L, 30832L);
    SavedRole marked =
        m.role().with(StandbyMemory.NONE.with(new Generations.Saved(OptionalLong.empty(), 3)));
    DurableState.Primary changed =
        new DurableState.Primary(
            m.name(),
            m.address(),
            m.configEpoch(),
            m.leaderEpoch(),
            m.settings(),
            m.replicas(),
            m.peers(),
            m.pause(),
            m.removals(),
            m.view(),
            marked,
            Optional.empty(),
            StockMemory.NONE,
            Map.of());

    ConfigFileStateStore store = new ConfigFileStateStore(opened);
    store.open();
    store.save(
        new DurableState(state.myId(), state.currentEpoch(), state.identity(), List.of(changed)),
        true);
    store.close();

    assertThat(open(file).config().state().primaries().get(0).role()).isEqualTo(marked);
    assertThat(file.resolveSibling("sentinel.conf.state.json"))
        .content()
        .contains("\"" + m.role() + "\"");
  }

  @ParameterizedTest
  @CsvSource({
    "1.2.0, '4288812322/1.266159476.0;1,acd27bca411c@127.0.0.1:6379,'",
    "1.3.0, '4290390246/1.2137174066.0;1,9d56120e32d9@127.0.0.1:6379,'",
    "1.4.0, '755402525/1.747312265.0;1,58596e06f8dc@127.0.0.1:6379,'"
  })
  void theReplicaSetOpens(String release, String start) throws Exception {
    DurableState.Primary group = open(copy(release)).config().state().primaries().get(0);

    assertThat(group.view().orElseThrow().toString()).startsWith(start);
  }

  @ParameterizedTest
  @CsvSource({
    "1.1.0, switched, kept",
    "1.2.0, switched, kept",
    "1.3.0, switched, kept",
    "1.4.0, switched, kept",
    "1.5.0-redis, kept, switched"
  })
  void theHistoryOpens(String release, String second, String first) throws Exception {
    HistoryStore store = new HistoryStore(open(copy(release)).history());

    try (FailoverHistory history = new FailoverHistory(store, () -> 0, Bounds.DEFAULT)) {
      history.start();

      assertThat(history.list("mymaster", 10, true))
          .extracting(record -> record.get("id") + " " + record.get("outcome"))
          .containsExactly("mymaster:2 " + second, "mymaster:1 " + first);
    }
  }
}
