package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
            new DifferentialRun.Limit(Long.getLong("diff.commands", 150_000), 0),
            Long.getLong("diff.seed", 1),
            Integer.getInteger("diff.failures", 1));
    assertThat(run.run(folder)).as("differences").isEmpty();
  }
}
