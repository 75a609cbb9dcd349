package io.sentinelha.it.memory;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher divides the memory of a container, which -XX:MaxRAM stands in for. */
@SharesCores
final class MemoryLimitTest {

  private static final Pattern SHARES =
      Pattern.compile("in a heap of (\\d+) MB and (\\d+) MB of direct memory");

  @TempDir private Path directory;

  @Test
  void smallValuesTakeThePlaceOfLargeOnesWithinOneLimit() throws IOException {
    try (ServerProcess server =
        startIn256Megabytes("--maxmemory", "80mb", "--maxmemory-policy", "allkeys-lru")) {
      try (RespClient client = new RespClient(server.port, WAIT_MILLIS)) {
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

  /**
   * The query buffers count as used memory, and may take 12 MB here. That fits beside 62 MB of
   * values. Beside 66 MB it may not, and then a write is refused, but no client is disconnected.
   */
  @ParameterizedTest
  @CsvSource({"62, OK", "66, OK|OOM the dataset has reached .*"})
  void pipelinesWaitInTheirSocketsDuringAWritePause(int megabytes, String replies)
      throws Exception {
    String value = "x".repeat(10_000);
    try (ServerProcess server = startIn256Megabytes();
        RespClient admin = new RespClient(server.port, WAIT_MILLIS)) {
      fill(admin, megabytes);
      admin.call("CLIENT", "PAUSE", "3000", "WRITE");

      runAtOnce(
          300,
          () -> {
            try (RespClient writer = new RespClient(server.port, WAIT_MILLIS)) {
              pipeline(writer, 20, replies, "SET", "key", value);
            }
            return null;
          });
    }
  }

  @Test
  void aFullSyncOfSmallValuesThatDoesNotFitBesideTheDataGoesThroughTheDisk() throws IOException {
    try (ServerProcess master = startIn256Megabytes("--repl-diskless-sync-delay", "0");
        ServerProcess replica = startIn256Megabytes();
        RespClient toMaster = new RespClient(master.port, WAIT_MILLIS);
        RespClient toReplica = new RespClient(replica.port, WAIT_MILLIS)) {
      fill(toMaster, 64);
      fill(toReplica, 65);

      toReplica.call("REPLICAOF", "127.0.0.1", "" + master.port);

      untilLogged(replica, "Finished with success");
      assertThat(replica.output()).contains("does not fit in memory beside the current data");
      assertThat(RespClient.text(toReplica.call("DBSIZE"))).isEqualTo("64000");
    }
  }

  @Test
  void pipelinesWaitForClientsThatLeaveMoreUnreadThanTheDirectMemory() throws IOException {
    String value = "x".repeat(20_000);
    List<RespClient> readers = new ArrayList<>();
    try (ServerProcess server = startIn256Megabytes()) {
      for (int i = 0; i < 20; i++) {
        RespClient reader = new RespClient(server.port, WAIT_MILLIS);
        readers.add(reader);
        reader.call("SET", "key", value);
        for (int n = 0; n < 500; n++) {
          reader.send("GET", "key");
        }
      }

      for (RespClient reader : readers) {
        for (int n = 0; n < 500; n++) {
          assertThat(RespClient.text(reader.receive(WAIT_MILLIS))).isEqualTo(value);
        }
      }
    } finally {
      readers.forEach(RespClient::close);
    }
  }

  /** Sends all requests before it reads a reply. */
  private static void pipeline(RespClient client, int times, String expected, String... request)
      throws IOException {
    for (int i = 0; i < times; i++) {
      client.send(request);
    }
    for (int i = 0; i < times; i++) {
      assertThat(RespClient.text(client.receive(WAIT_MILLIS))).matches(expected);
    }
  }

  private static void runAtOnce(int clients, Callable<Void> client) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Void> result : threads.invokeAll(Collections.nCopies(clients, client))) {
        result.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static void fill(RespClient client, int megabytes) throws IOException {
    String script = "for i = 1, 1000 do redis.call('set', ARGV[1] .. i, ('x'):rep(1000)) end";
    for (int i = 0; i < megabytes; i++) {
      client.call("EVAL", script, "0", i + ":");
    }
    assertThat(RespClient.text(client.call("DBSIZE"))).isEqualTo(megabytes + "000");
  }

  private ServerProcess startIn256Megabytes(String... options) throws IOException {
    List<String> program = new ArrayList<>(Product.withJavaOptions("-XX:MaxRAM=256m", "server"));
    program.addAll(List.of("--save", ""));
    return Standalone.server(Files.createTempDirectory(directory, "server"), program, options);
  }

  @Test
  void theDirectiveLowersTheShares() throws IOException {
    List<String> program = List.of(Product.launcher(), "server");
    try (ServerProcess server = Standalone.server(directory, program, "--memory-limit", "344mb")) {
      until("the shares are logged", () -> SHARES.matcher(server.output()).find());

      assertThat(server.output()).contains("144 MB of data, in a heap of 192 MB and 40 MB");
      assertThat(Query.info(server.port))
          .containsEntry("java_dataset_max", Long.toString(144 << 20));
    }
  }
}
