package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher divides the memory of a container, which -XX:MaxRAM stands in for. */
final class MemoryLimitTest {

  private static final Pattern SHARES =
      Pattern.compile("in a heap of (\\d+) MB and (\\d+) MB of direct memory");

  @TempDir private Path directory;

  @Test
  void smallValuesTakeThePlaceOfLargeOnesWithinOneLimit() throws IOException {
    try (ServerProcess server =
        startIn256Megabytes("--maxmemory", "80mb", "--maxmemory-policy", "allkeys-lru")) {
      try (RespClient client = new RespClient(server.port, GroupWorkload.WAIT_MILLIS)) {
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
  void pipelinesWaitInTheirSocketsDuringAWritePause() throws Exception {
    int writers = 300;
    int writes = 20;
    String value = "x".repeat(10_000);
    ExecutorService threads = Executors.newCachedThreadPool();
    try (ServerProcess server = startIn256Megabytes();
        RespClient admin = new RespClient(server.port, GroupWorkload.WAIT_MILLIS)) {
      String fill = "for i = 1, 1000 do redis.call('set', ARGV[1] .. i, ('x'):rep(1000)) end";
      for (int megabytes = 0; megabytes < 66; megabytes++) {
        admin.call("EVAL", fill, "0", megabytes + ":");
      }
      assertThat(RespClient.text(admin.call("DBSIZE"))).isEqualTo("66000");
      admin.call("CLIENT", "PAUSE", "3000", "WRITE");
      Callable<Long> pipeline =
          () -> {
            try (RespClient writer = new RespClient(server.port, GroupWorkload.WAIT_MILLIS)) {
              for (int i = 0; i < writes; i++) {
                writer.send("SET", "key", value);
              }
              long acknowledged = 0;
              for (int i = 0; i < writes; i++) {
                String reply = RespClient.text(writer.receive(GroupWorkload.WAIT_MILLIS));
                acknowledged += reply.equals("OK") ? 1 : 0;
              }
              return acknowledged;
            }
          };
      List<Future<Long>> results =
          Stream.generate(() -> threads.submit(pipeline)).limit(writers).toList();

      for (Future<Long> result : results) {
        assertThat(result.get()).isEqualTo(writes);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private ServerProcess startIn256Megabytes(String... options) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command = new ArrayList<>(List.of("env", "SENTINEL_JAVA_OPTS=-XX:MaxRAM=256m"));
    command.addAll(List.of(Product.launcher(), "server", "--port", "" + port, "--save", ""));
    command.addAll(List.of(options));
    ServerProcess server = ServerProcess.start(command, directory, "server", port);
    Await.ready(port);
    return server;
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
