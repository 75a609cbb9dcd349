package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is killed during a save leaves a valid file with every acknowledged epoch. */
@Slow
class KillDuringSaveTest {

  private static final int ROUNDS = Soak.choose(12, 200);
  private static final int MASTERS = 40;

  @TempDir Path folder;

  @Test
  void killedWriterLeavesAValidFileWithEveryAcknowledgedEpoch() throws Exception {
    ConfigDirectory home = new ConfigDirectory(folder);
    home.with(ConfigDirectory.MAIN, configuration());
    SplittableRandom random = new SplittableRandom(1);
    long promised = 0;
    for (int round = 0; round < ROUNDS; round++) {
      promised = Math.max(promised, killedAfter(home, random.nextInt(1, 12)));

      DurableState state = home.read().state();
      assertThat(state.currentEpoch().value())
          .as("round %d", round)
          .isGreaterThanOrEqualTo(promised);
      assertThat(state.primaries()).hasSize(MASTERS);
      assertThat(state.primaries().stream().map(Primary::leaderEpoch).distinct())
          .as("one save, not parts of two")
          .containsExactly(state.currentEpoch());
      assertThat(leftovers()).as("unfinished files").isLessThanOrEqualTo(1);
    }
    assertThat(promised).isGreaterThan(ROUNDS);
  }

  private static String configuration() {
    StringBuilder text = new StringBuilder("sentinel myid " + ConfigDirectory.ID + "\n");
    for (int i = 0; i < MASTERS; i++) {
      text.append("sentinel monitor p%d 10.0.0.%d 1 1\n".formatted(i, i));
      text.append("sentinel known-replica p%d 10.0.1.%d 1\n".formatted(i, i));
    }
    return text.toString();
  }

  /** Runs a writer, kills it after some saves, and returns the last epoch that it acknowledged. */
  private static long killedAfter(ConfigDirectory home, int saves)
      throws IOException, InterruptedException {
    Process writer =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                EndlessSaver.class.getName(),
                home.path(ConfigDirectory.MAIN).toString())
            .redirectError(ProcessBuilder.Redirect.to(new File("/dev/null")))
            .start();
    long promised = 0;
    try (BufferedReader output = writer.inputReader(StandardCharsets.US_ASCII)) {
      for (int i = 0; i < saves; i++) {
        promised = Long.parseLong(output.readLine());
      }
      writer.toHandle().destroyForcibly(); // Its earlier output stays readable.
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        promised = Long.parseLong(line);
      }
    } finally {
      writer.destroyForcibly().waitFor();
    }
    return promised;
  }

  private long leftovers() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().contains(".tmp-")).count();
    }
  }
}
