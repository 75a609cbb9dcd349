package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests ordinary commands that arrive during a shutdown, load, script or promotion. */
final class OverlappingOperationsTest {
  @TempDir private Path folder;

  @Test
  void nothingIsWrittenBehindTheLastSave() throws Exception {
    CompletableFuture<Integer> status = new CompletableFuture<>();
    try (DataServer server =
            DataServer.start(
                ServerConfig.of(List.of("--port", "0", "--dir", folder.toString())),
                status::complete);
        RawClient reader = new RawClient(server.listen());
        RawClient writer = new RawClient(server.port())) {
      reader.call("PING"); // A connection that is not accepted before the shutdown is refused.
      writer.call("PING");
      server.requestEnd();
      status.get(40, TimeUnit.SECONDS);
      writer.send("SET", "a", "1");
      ReplicationTestNode.until(() -> reader.call("INFO", "clients").contains("blocked_clients:1"));
      assertThat(reader.call("DBSIZE")).isEqualTo(":0\r\n");
    }
  }

  @Test
  @Slow
  void halfLoadedDataIsNeitherMadeAnAppendOnlyFileNorEvicted() throws Exception {
    try (ReplicationTestNode before = ReplicationTestNode.bundled(folder)) {
      before.line("DEBUG POPULATE 100000");
      before.line("SAVE");
    }
    List<String> slow =
        List.of(
            "--port",
            "0",
            "--dir",
            folder.toString(),
            "--key-load-delay",
            "500",
            "--maxmemory",
            "1",
            "--maxmemory-policy",
            "allkeys-random");
    try (DataServer server = DataServer.start(ServerConfig.of(slow), status -> {});
        RawClient client = new RawClient(server.listen())) {
      ReplicationTestNode.until(() -> client.call("INFO", "keyspace").contains("db0"));
      assertThat(client.call("CONFIG", "SET", "appendonly", "yes")).contains("still being loaded");
      assertThat(client.call("INFO")).contains("evicted_keys:0", "aof_enabled:0");
    }
  }

  @Test
  void aClientThatWasCutOffGetsAndDoesNothingMore() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder);
        RawClient blocked = new RawClient(ours.port());
        Socket browser = new Socket(InetAddress.getLoopbackAddress(), ours.port())) {
      browser
          .getOutputStream()
          .write("POST / HTTP/1.1\r\nHost: x\r\n\r\nset http 1\r\n".getBytes(UTF_8));
      assertThat(browser.getInputStream().read()).isNegative();
      blocked.send("BLPOP", "q", "0");
      ReplicationTestNode.until(() -> ours.number("blocked_clients") == 1);
      for (String request : List.of("MULTI", "CLIENT KILL TYPE normal", "RPUSH q x", "EXEC")) {
        ours.line(request);
      }
      assertThat(ours.line("KEYS *")).isEqualTo("*1\r\n$1\r\nq\r\n");
    }
  }

  @Test
  @NeedsRedis
  void aSlowScriptReachesTheReplicaWholeWhileAnotherClientWaits() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--busy-reply-threshold", "1");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"));
        RawClient waiting = new RawClient(ours.port())) {
      real.follow(ours).linked();
      waiting.send("WAIT", "2", "0");
      ReplicationTestNode.until(() -> ours.number("blocked_clients") == 1);
      ours.call(
          "EVAL",
          "redis.call('incr', 'a') local last = redis.call('time')[1] + 3"
              + " while redis.call('time')[1] + 0 < last do end redis.call('incr', 'a')",
          "0");
      real.caughtUpWith(ours);
      assertThat(ours.number("blocked_clients")).isEqualTo(1);
      assertThat(real.info("cmdstat_exec")).startsWith("calls=1,");
    }
  }

  @Test
  @NeedsRedis
  @Slow
  void theBacklogsTimeCountsFromThePromotion() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--repl-backlog-ttl", "5");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      ours.follow(real).linked();
      ReplicationTestNode.until(() -> ours.number("uptime_in_seconds") > 5);
      long promoted = ours.number("uptime_in_seconds");
      ours.line("REPLICAOF NO ONE");
      ReplicationTestNode.until(() -> ours.number("repl_backlog_active") == 0);
      assertThat(ours.number("uptime_in_seconds")).isGreaterThanOrEqualTo(promoted + 4);
    }
  }

  @Test
  @NeedsRedis
  void expiryIsPropagatedWhicheverClientTriggersIt() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--rename-command", "SET", "PUT");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      real.follow(ours).linked();
      ours.line("DEBUG SET-ACTIVE-EXPIRE 0");
      ours.call("EVAL", "for i = 1, 5000 do redis.call('psetex', i, 1, 'x') end", "0");
      ours.line("DEBUG SLEEP 0.005");
      assertThat(
              ours.call(
                  "EVAL", "redis.set_repl(redis.REPL_NONE) return redis.call('exists', 1)", "0"))
          .isEqualTo(":0\r\n");
      ours.line("INCR 1");
      assertThat(ours.line("RANDOMKEY")).isEqualTo("$1\r\n1\r\n");
      real.caughtUpWith(ours);
      assertThat(real.line("GET 1")).isEqualTo("$1\r\n1\r\n");
    }
  }
}
