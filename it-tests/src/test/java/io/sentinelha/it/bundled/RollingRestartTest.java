package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts the bundled servers of a group one at a time, under writes, without losing a write. */
@SharesCores
final class RollingRestartTest {

  /** Longer than any restart, so a change of master can only be a handover. */
  private static final int DOWN_AFTER_MILLIS = 120_000;

  private static final int END_SECONDS = 30;
  private static final int STEADY_WRITES = 100;

  @TempDir private Path directory;

  @Test
  void masterHandsOverBeforeItShutsDown() throws IOException, InterruptedException {
    try (ProcessGroup group =
        Product.group(DOWN_AFTER_MILLIS).servers(DataServers.BUNDLED.commands()).start(directory)) {
      SentinelWriter all = GroupWorkload.rateLimitedWriter(group, "all");
      try (SentinelWriter writer = all) {
        for (ServerProcess server : group.servers()) {
          GroupWorkload.awaitWrites(List.of(writer), writer.acknowledged().size() + STEADY_WRITES);
          restart(group, server, writer);
        }
      }
      assertThat(all.missingOn(group.primary().port)).isEmpty();
    }
  }

  private static void restart(ProcessGroup group, ServerProcess server, SentinelWriter writer)
      throws IOException, InterruptedException {
    boolean leads = server.port == group.primary().port;
    long told = System.nanoTime();
    assertThat(server.terminate(END_SECONDS)).as(server.output()).isZero();
    if (leads) {
      group.awaitSwitch(WAIT_MILLIS);
      GroupWorkload.awaitWritesElsewhere(List.of(writer), server.port, told);
    }
    server.restart();
    group.awaitHealthy(WAIT_MILLIS);
  }
}
