package io.sentinelha.it.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.mixed.MixedGroup.Agreement;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sentinel HA and redis-sentinel take over each other's configuration file, as in a rolling
 * migration and its rollback.
 */
class ReplacementTest {

  /** The state that a supervisor must restore from its file. */
  private record Memory(
      String id, Set<String> peers, Set<String> replicas, String configEpoch, String masterPort) {

    static Memory of(MixedGroup group, int index) throws IOException {
      return new Memory(
          group.idOf(index),
          new TreeSet<>(group.each(index, "SENTINELS", "runid")),
          new TreeSet<>(group.each(index, "REPLICAS", "name")),
          group.masterFields(index).getOrDefault("config-epoch", "?"),
          group.masterFields(index).getOrDefault("port", "?"));
    }
  }

  @TempDir Path directory;

  /** Either covers both directions. A migration starts from a file of redis-sentinel. */
  static List<SupervisorKind> kinds() {
    return Soak.choose(List.of(SupervisorKind.THEIRS), List.of(SupervisorKind.values()));
  }

  @ParameterizedTest(name = "{0} is replaced, and back again")
  @MethodSource("kinds")
  void otherKindContinuesWithTheSameFile(SupervisorKind replaced) throws Exception {
    List<SupervisorKind> kinds =
        replaced == SupervisorKind.OURS ? SupervisorKind.MOSTLY_OURS : SupervisorKind.MOSTLY_THEIRS;
    try (MixedGroup group = MixedGroup.start(directory, kinds)) {
      int index = group.first(replaced);
      failOver(group); // So that there are epochs above zero to remember.

      for (int turn = 0; turn < 2; turn++) {
        Memory memory = Memory.of(group, index);
        long epoch = savedEpoch(group.conf(index));
        List<Integer> before = group.mark();

        group.replace(index);

        assertThat(Memory.of(group, index)).isEqualTo(memory);
        group.awaitHealthy();
        String said = group.supervisor(index).output().substring(before.get(index));
        assertThat(said)
            .as("it knew its peers and replicas from the file and had nothing to complain about")
            .doesNotContain("+sentinel ", "+slave ", "FATAL", "Bad directive", "???");
        assertThat(warnings(said)).isEmpty();
        assertThat(savedEpoch(group.conf(index))).isGreaterThanOrEqualTo(epoch).isPositive();
        failOver(group);
      }
    }
  }

  /** Kills the primary; all agree on the next one, and the former becomes a replica. */
  private static void failOver(MixedGroup group) throws IOException, InterruptedException {
    ServerProcess former = group.master();
    former.kill();
    Agreement agreed = group.awaitAgreement(former.port);
    assertThat(agreed.configEpoch()).isPositive();
    former.restart();
    group.awaitHealthy();
  }

  private static long savedEpoch(Path conf) throws IOException {
    String start = "sentinel current-epoch ";
    return Files.readAllLines(conf).stream()
        .filter(line -> line.startsWith(start))
        .mapToLong(line -> Long.parseLong(line.substring(start.length())))
        .max()
        .orElseThrow(() -> new AssertionError("no current-epoch in " + conf));
  }

  /** Warnings about the configuration file, from either implementation. */
  private static List<String> warnings(String log) {
    return log.lines()
        .filter(line -> line.contains("sentinel.conf") && line.contains("WARN"))
        .toList();
  }
}
