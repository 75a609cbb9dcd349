package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class BacklogMemoryTest {

  @TempDir Path directory;

  @Test
  void theBacklogTakesTheMemoryThatTheDataLeave() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory, "--repl-backlog-size", "1gb");
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      try (RawClient replica = new RawClient(server.port(), SmallServer.PATIENCE)) {
        replica.send("PSYNC", "?", "-1").takeUntil("FULLRESYNC");
      }

      write(client, 10);
      assertThat(Long.parseLong(client.info("repl_backlog_histlen"))).isGreaterThan(10 << 20);

      write(client, 1_500);
      assertThat(Long.parseLong(client.info("repl_backlog_histlen"))).isLessThan(20 << 20);
    }
  }

  @Test
  void theDefaultBacklogIsAnEighthOfTheLargestDataSet() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      assertThat(Long.parseLong(client.info("repl_backlog_size"))).isEqualTo(6 << 20);
    }
  }

  /** Writes more than the heap holds, to this many keys. */
  private static void write(RawClient client, int keys) throws IOException {
    String value = "x".repeat(20_000);
    for (int i = 0; i < 4_000; i++) {
      assertThat(client.summarize(List.of("SET", "key" + i % keys, value))).isEqualTo("+OK");
    }
  }
}
