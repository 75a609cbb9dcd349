package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandTable;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.testkit.NeedsRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that this server has the same data as Redis after a kill and restart. {@code
 * -Drestart.rounds} sets the number of rounds and {@code -Drestart.seed} the first seed. Five
 * consecutive seeds cover all persistence modes.
 */
final class RestartedDataTest {

  private static final int ROUNDS = Integer.getInteger("restart.rounds", 5);
  private static final long SEED = Long.getLong("restart.seed", 1);

  @TempDir Path folder;

  @Test
  @NeedsRedis
  void dataMatchesRedisAfterAKill() throws Exception {
    try (RestartRun run = new RestartRun(folder)) {
      for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
        assertThat(round(run, seed)).isEmpty();
      }
    }
  }

  private static Optional<String> round(RestartRun run, long seed) {
    try {
      return run.round(seed);
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e, e);
    }
  }

  /** A new write command needs a line in a grammar. */
  @Test
  void grammarsCoverEveryWriteCommand() {
    CommandTable table = new TestEngine(CommandFamilies.all()).engine.commands();
    Set<String> missing = new TreeSet<>();
    table.all().stream()
        .flatMap(command -> Stream.concat(Stream.of(command), command.subcommands().stream()))
        .filter(command -> command.has(CommandFlag.WRITE))
        .map(Command::fullName)
        .filter(name -> !name.startsWith("function")) // CompiledLibrariesTest has them.
        .forEach(missing::add);
    SequenceGenerator maker = new SequenceGenerator("restarts.txt");
    for (long seed = 1; seed < 200 && !missing.isEmpty(); seed++) {
      for (Step step : maker.make(seed, 1_000)) {
        Command command =
            step.isRest() ? null : table.of(Args.of(step.words().toArray(String[]::new)));
        if (command != null) {
          missing.remove(command.fullName());
        }
      }
    }
    assertThat(missing).as("commands that no grammar has").isEmpty();
  }
}
