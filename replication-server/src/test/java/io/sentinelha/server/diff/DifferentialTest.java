package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Soak;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that generated commands give the same replies and data on Redis and on this server. {@code
 * -Ddiff.commands} sets the number of commands, {@code -Ddiff.seed} the first seed, and {@code
 * -Ddiff.failures} the number of failing sequences after which to stop.
 */
@NeedsRedis
final class DifferentialTest {

  @TempDir Path folder;

  @Test
  void generatedCommandsBehaveAsOnRedis() throws Exception {
    DifferentialRun run =
        new DifferentialRun(
            ServerBinary.REDIS,
            DifferentialRun.Mode.DIRECT,
            new DifferentialRun.Limit(Soak.count("diff.commands", 60_000, 2_000_000), 0),
            Long.getLong("diff.seed", 1),
            Integer.getInteger("diff.failures", 1));
    assertThat(run.run(folder)).as("differences").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"REDIS_8,DIRECT", "REDIS_8,REPLICA", "VALKEY_9,DIRECT", "VALKEY_9,REPLICA"})
  void newerServersDifferOnlyInExplainedWays(ServerBinary server, DifferentialRun.Mode mode)
      throws Exception {
    DifferentialRun run =
        new DifferentialRun(
            server, mode, new DifferentialRun.Limit(Soak.choose(10_000, 200_000), 0), 1, 1);
    assertThat(run.run(folder)).as("differences").isEmpty();
  }
}
