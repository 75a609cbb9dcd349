package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server keeps for its clients cannot fill the heap. */
@Slow
final class ClientStateTest {

  private static final int NAMES = 100;

  @TempDir private Path directory;

  private static List<String> request(String command, int number) {
    List<String> words = new ArrayList<>(List.of(command));
    for (int i = 0; i < NAMES; i++) {
      words.add("a-name-of-ordinary-length:" + number + ":" + i);
    }
    return words;
  }

  private static String registerUntilRefused(RawClient client, String command) throws IOException {
    String reply = "";
    for (int i = 0; i < 10_000 && !reply.startsWith("-"); i++) {
      reply = client.summarize(request(command, i));
      for (int left = NAMES - 1; reply.startsWith("*") && left > 0; left--) {
        client.receive();
      }
    }
    return reply;
  }

  @ParameterizedTest
  @ValueSource(strings = {"SUBSCRIBE", "WATCH"})
  void furtherNamesAreRefused(String command) throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient other = new RawClient(server.port(), SmallServer.PATIENCE);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      assertThat(registerUntilRefused(client, command)).startsWith("-OOM");
      assertThat(other.summarize("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void aCacheEvictsPartOfItsDataBeforeAFullHeapRefusesAnything() throws IOException {
    String[] cache = {"--maxmemory", "110mb", "--maxmemory-policy", "allkeys-lru"};
    try (ForkedServer server = SmallServer.start(160, directory, cache);
        RawClient other = new RawClient(server.port(), SmallServer.PATIENCE);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      for (int i = 0; i < 10_000; i++) {
        other.call("SET", "key" + i, "x".repeat(10_000));
      }
      assertThat(other.info("evicted_keys")).isEqualTo("0");

      assertThat(registerUntilRefused(client, "SUBSCRIBE")).startsWith("-OOM");

      assertThat(Long.parseLong(other.info("evicted_keys"))).isBetween(1L, 5_000L);
    }
  }

  @Test
  void theOldestTrackedKeysAreInvalidated() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient other = new RawClient(server.port(), SmallServer.PATIENCE);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      client.call("CLIENT", "TRACKING", "ON");
      for (int i = 0; i < 300; i++) {
        client.summarize(request("MGET", i));
      }

      assertThat(Long.parseLong(other.info("tracking_total_keys"))).isBetween(5_000L, 15_000L);
    }
  }

  @Test
  void aMonitorDoesNotMultiplyALargeValueOnTheHeap() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient monitor = new RawClient(server.port(), SmallServer.PATIENCE);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      monitor.call("MONITOR");

      assertThat(client.summarize(List.of("SET", "key", "\u0001".repeat(5 << 20))))
          .isEqualTo("+OK");
      assertThat(client.summarize("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void theSlowLogDropsItsOldestEntries() throws IOException {
    String[] keepsAll = {"--slowlog-log-slower-than", "0", "--slowlog-max-len", "1000000"};
    try (ForkedServer server = SmallServer.start(64, directory, keepsAll);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      for (int i = 0; i < 2_000; i++) {
        client.summarize(request("MGET", i));
      }

      assertThat(client.summarize("SLOWLOG LEN")).matches(":[1-9]\\d\\d");
    }
  }

  @Test
  void theAclLogDropsItsOldestEntries() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      client.call("ACL", "SETUSER", "default", "resetkeys");
      for (int i = 0; i < 100; i++) {
        assertThat(client.summarize(List.of("GET", i + "k".repeat(200_000)))).startsWith("-NOPERM");
      }

      assertThat(client.summarize("ACL LOG 100")).containsPattern("^\\*[1-9]\\s");
    }
  }

  @Test
  void furtherUsersAreRefused() throws IOException {
    try (ForkedServer server = SmallServer.start(64, directory);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      String reply = "+OK";
      for (int i = 0; reply.equals("+OK"); i++) {
        reply =
            client.summarize(List.of("ACL", "SETUSER", "user" + i, "~" + i + "k".repeat(10_000)));
      }

      assertThat(reply).startsWith("-OOM");
    }
  }
}
