package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A transaction whose commands or EXEC are rejected must end as it does on redis-server. */
@NeedsRedis
final class RefusedTransactionsTest {

  /** The commands to send after one is queued and the server has started rejecting. */
  private static final List<String> NEXT =
      List.of("EXEC", "DISCARD", "UNWATCH", "RESET", "WATCH w", "MULTI", "EXEC now", "NOSUCH");

  @TempDir Path real;
  @TempDir Path ours;
  private RealServer redis;
  private DataServer server;

  @BeforeEach
  void start() throws Exception {
    redis = RealServer.start(real, "--save", "3600 1");
    server =
        DataServer.start(
            ServerConfig.of(List.of("--port", "0", "--dir", ours.toString(), "--save", "3600 1")),
            status -> {});
    server.listen();
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    redis.close();
  }

  @ParameterizedTest
  @CsvSource({
    "SET k v, CONFIG SET min-replicas-to-write 1, CONFIG SET min-replicas-to-write 0",
    "SET k v, REPLICAOF 127.0.0.1 1, REPLICAOF NO ONE",
    "SET k v, CONFIG SET maxmemory 1, CONFIG SET maxmemory 0",
    "GET k, REPLICAOF 127.0.0.1 1;CONFIG SET replica-serve-stale-data no, REPLICAOF NO ONE",
    "INFO server, REPLICAOF 127.0.0.1 1;CONFIG SET replica-serve-stale-data no, REPLICAOF NO ONE",
    "SET k v, ACL SETUSER default -exec -discard, ACL SETUSER default +exec +discard",
    "SET k v, ACL SETUSER default -set, ACL SETUSER default +set",
    "GET k, ACL SETUSER default resetkeys, ACL SETUSER default allkeys",
    "PUBLISH c m, ACL SETUSER default resetchannels, ACL SETUSER default allchannels"
  })
  void rejectedTransactionEndsAsInRedis(String queued, String begin, String end) throws Exception {
    assertThat(transcript(server.port(), queued, begin, end))
        .isEqualTo(transcript(redis.port(), queued, begin, end));
  }

  @Test
  void transactionEndsAsInRedisAfterAFailedSave() throws Exception {
    for (Path folder : List.of(real, ours)) {
      Files.createDirectories(folder.resolve("dump.rdb")); // A directory there makes the save fail.
    }
    for (int port : new int[] {redis.port(), server.port()}) {
      try (RawClient client = new RawClient(port)) {
        client.call("BGSAVE");
        await()
            .until(() -> client.call("INFO", "persistence").contains("rdb_last_bgsave_status:err"));
      }
    }
    String off = "CONFIG SET stop-writes-on-bgsave-error no";
    String on = "CONFIG SET stop-writes-on-bgsave-error yes";
    line(redis.port(), off);
    line(server.port(), off);
    assertThat(transcript(server.port(), "SET k v", on, off))
        .isEqualTo(transcript(redis.port(), "SET k v", on, off))
        .anyMatch(line -> line.contains("EXECABORT Transaction discarded because of: MISCONF"));
  }

  private static List<String> transcript(int port, String queued, String begin, String end)
      throws IOException {
    List<String> transcript = new ArrayList<>();
    for (String next : NEXT) {
      try (RawClient client = new RawClient(port)) {
        for (String before : List.of("WATCH w", "MULTI", queued)) {
          client.call(before.split(" "));
        }
        line(port, begin);
        transcript.add(next + " -> " + client.call(next.split(" ")));
        line(port, end);
        for (String after : List.of("GET k", "EXEC", "SET w 1", "MULTI", "PING", "EXEC")) {
          transcript.add(after + " -> " + client.call(after.split(" ")));
        }
      }
    }
    line(port, begin);
    try (RawClient client = new RawClient(port)) {
      for (String all : List.of("EXEC", "DISCARD", "MULTI", queued, "EXEC", "EXEC")) {
        transcript.add("refused before: " + all + " -> " + client.call(all.split(" ")));
      }
    }
    line(port, end);
    transcript.removeIf(line -> line.contains("redis_version")); // The versions differ.
    return transcript;
  }

  private static void line(int port, String commands) throws IOException {
    try (RawClient client = new RawClient(port)) {
      for (String each : commands.split(";")) {
        client.call(each.split(" "));
      }
    }
  }
}
