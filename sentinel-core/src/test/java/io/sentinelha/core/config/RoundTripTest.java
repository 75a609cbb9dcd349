package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever is saved is read back, whichever file the lines came from. */
@Slow
class RoundTripTest {

  private static final int SAVES = 6;

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  /** {@code -Dconfig.seed=8812} runs only that one. */
  static LongStream seeds() {
    Long only = Long.getLong("config.seed");
    return only == null ? LongStream.rangeClosed(1, Soak.choose(100, 2_000)) : LongStream.of(only);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void whatIsSavedIsReadBack(long seed) throws ConfigException {
    RandomConfigurations drawn = new RandomConfigurations(seed, true);
    DurableState state = drawn.state();
    RandomConfigurations.Layout layout = drawn.layout(state);
    home.with(ConfigDirectory.MAIN, layout.main()).with("more.conf", layout.included());
    String[] arguments = layout.arguments().toArray(String[]::new);
    assertThat(sorted(home.read(arguments).state())).isEqualTo(sorted(state));

    ConfigFile file = open(arguments);
    for (int i = 0; i < SAVES; i++) {
      assertThat(file.save(state)).isEqualTo(new SaveResult.Saved());
      assertThat(sorted(home.read(arguments).state())).isEqualTo(sorted(state));
      String once = home.text(ConfigDirectory.MAIN);
      assertThat(file.save(state)).isEqualTo(new SaveResult.Saved());
      assertThat(home.text(ConfigDirectory.MAIN)).as("a second save").isEqualTo(once);
      file = i % 2 == 0 ? open(arguments) : file;
      state = drawn.next(state);
    }
  }

  @Test
  void aFailoverToAReplicaThatAnIncludedFileNamesIsSaved() throws ConfigException {
    home.with(ConfigDirectory.MAIN, "include more.conf\n")
        .with(
            "more.conf",
            "sentinel monitor m 192.0.2.1 6379 2\nsentinel known-replica m 192.0.2.2 6379\n");
    DurableState before = home.read().state();
    Primary old = before.primaries().get(0);
    Primary moved =
        new Primary(
            "m",
            old.replicas().get(0),
            old.configEpoch(),
            old.leaderEpoch(),
            old.settings(),
            List.of(old.address()),
            List.of());

    assertThat(open().save(StateChanges.withMasters(before, List.of(moved))))
        .isEqualTo(new SaveResult.Saved());

    assertThat(home.read().state().primaries()).containsExactly(moved);
  }

  private ConfigFile open(String... arguments) throws ConfigException {
    FailingFileOps files = new FailingFileOps(() -> {}).unsynced();
    return ConfigFile.open(home.source(arguments), () -> ConfigDirectory.ID, files);
  }

  /** The order of masters, replicas and peers is that of their lines and means nothing. */
  static DurableState sorted(DurableState state) {
    List<Primary> masters =
        state.primaries().stream()
            .map(p ->
                new Primary(
                    p.name(),
                    p.address(),
                    p.configEpoch(),
                    p.leaderEpoch(),
                    p.settings(),
                    p.replicas().stream().sorted(Comparator.comparing(Object::toString)).toList(),
                    p.peers().stream().sorted(Comparator.comparing(Object::toString)).toList()))
            .sorted(Comparator.comparing(Primary::name))
            .toList();
    return StateChanges.withMasters(state, masters);
  }
}
