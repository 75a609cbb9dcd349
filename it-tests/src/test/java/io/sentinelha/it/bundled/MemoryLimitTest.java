package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher divides the memory of a container, which -XX:MaxRAM stands in for. */
final class MemoryLimitTest {

  private static final Pattern SHARES =
      Pattern.compile("in a heap of (\\d+) MB and (\\d+) MB of direct memory");

  @TempDir private Path directory;

  @Test
  void smallValuesTakeThePlaceOfLargeOnesWithinOneLimit() throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command =
        List.of(
            "env",
            "SENTINEL_JAVA_OPTS=-XX:MaxRAM=256m",
            Product.launcher(),
            "server",
            "--port",
            "" + port,
            "--save",
            "",
            "--maxmemory",
            "80mb",
            "--maxmemory-policy",
            "allkeys-lru");
    try (ServerProcess server = ServerProcess.start(command, directory, "server", port)) {
      Await.ready(port);
      try (RespClient client = new RespClient(port, GroupWorkload.WAIT_MILLIS)) {
        for (int size : new int[] {50_000, 4_000}) {
          String value = "x".repeat(size);
          for (int i = 0; i < 100_000_000 / size; i++) {
            assertThat(RespClient.text(client.call("SET", size + ":" + i, value))).isEqualTo("OK");
          }
        }
        assertThat(Long.parseLong(RespClient.text(client.call("DBSIZE"))))
            .as("4 kB values in 80 MB")
            .isGreaterThan(12_000);
      }

      Matcher shares = SHARES.matcher(server.output());
      assertThat(shares.find()).isTrue();
      assertThat(Integer.parseInt(shares.group(1)) + Integer.parseInt(shares.group(2)))
          .isLessThan(256 - 104);
    }
  }

  @Test
  void theDirectiveLowersTheShares() throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command =
        List.of(Product.launcher(), "server", "--port", "" + port, "--memory-limit", "344mb");
    try (ServerProcess server = ServerProcess.start(command, directory, "server", port)) {
      Await.until("the shares are logged", 60_000, () -> SHARES.matcher(server.output()).find());

      assertThat(server.output()).contains("144 MB of data, in a heap of 192 MB and 40 MB");
      try (RespClient client = new RespClient(port, GroupWorkload.WAIT_MILLIS)) {
        assertThat(RespClient.info(client.call("INFO", "memory")))
            .containsEntry("java_dataset_max", Long.toString(144 << 20));
      }
    }
  }
}
