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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests details that applications rely on, against both the bundled server and redis-server. */
final class RedisBehaviorParityTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SADD a 1; SADD b 1; WATCH b; SMOVE a b 1; MULTI; EXEC",
        "RPUSH a 1; WATCH a; LREM a 0 2; MULTI; EXEC",
        "SET a 1 PX 1; DEBUG SLEEP 0.005; WATCH a; FLUSHDB; MULTI; EXEC",
        "SET a 1 PX 1; DEBUG SLEEP 0.005; WATCH a; SWAPDB 0 1; MULTI; EXEC",
        "SET a 1; WATCH a; SWAPDB 0 1; MULTI; EXEC",
        "SET a x; EXISTS a; TYPE a; TTL a; OBJECT FREQ a; TOUCH a; OBJECT FREQ a",
        "INCRBY a 50000; INCR a; SET a x; EXPIRE a 100; APPEND a x; OBJECT FREQ a",
        "SET a 1 PX 1; DEBUG SLEEP 0.005; SELECT 1; WATCH a; SWAPDB 0 1; MULTI; EXEC",
        "CLIENT TRACKING ON; RESET; CLIENT TRACKINGINFO",
        "CONFIG GET key-load-delay; CONFIG GET key-load-*; DEBUG OBJECT a",
        "CONFIG SET hash-max-ziplist-value 1kb client-query-buffer-limit 4gb proto-max-bulk-len 2gb",
        "ACL SETUSER u -module|load +lolwut +cluster|shards; CLUSTER SHARDS",
        "MULTI; SET t 5 PX 20; DEBUG SLEEP 0.05; INCR t; EXEC",
        "XADD s 1-0 a b; XADD s 1-9223372036854775808 a b; DEBUG RELOAD; XLEN s",
        "SET a x EX 10 EX 20; COPY a b; OBJECT FREQ b; SET a x EX 1 PX 1",
        "EXISTS a; TYPE a; TTL a"
      })
  @NeedsRedis
  void repliesAndCountsAreThoseOfRedis(String requests) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      String setUp =
          "DEBUG SET-ACTIVE-EXPIRE 0; CONFIG SET maxmemory-policy allkeys-lfu lfu-log-factor 0"
              + " lfu-decay-time 0; ";
      for (String request : (setUp + requests).split("; ")) {
        assertThat(ours.line(request)).as(request).isEqualTo(real.line(request));
      }
      assertThat(ours.info("keyspace_misses")).isEqualTo(real.info("keyspace_misses"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @NeedsRedis
  void blockedClientGetsNoKeyThatExpiredDuringATransaction(boolean isOurs) throws Exception {
    try (ReplicationTestNode server =
            isOurs ? ReplicationTestNode.bundled(folder) : ReplicationTestNode.real(folder);
        RawClient waiting = new RawClient(server.port())) {
      waiting.send("BRPOP", "k", "0");
      ReplicationTestNode.until(() -> server.info("blocked_clients").equals("1"));
      for (String request :
          List.of(
              "MULTI", "RPUSH k old", "PEXPIRE k 10", "DEBUG SLEEP 0.03", "EXEC", "RPUSH k new")) {
        server.line(request);
      }
      assertThat(waiting.receive()).contains("new");
    }
  }

  @Test
  @NeedsRedis
  void aPausedReplicaStaysAsItIsAndCatchesUpAfterwards() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      ours.follow(real).linked();
      real.line("SET first 1");
      ours.caughtUpWith(real);
      ours.line("CLIENT PAUSE 100000 WRITE");
      real.line("SET a 1");
      assertThat(real.line("WAIT 1 200")).isEqualTo(":0\r\n");
      assertThat(ours.line("EXISTS a")).isEqualTo(":0\r\n");
      ours.line("CLIENT UNPAUSE");
      assertThat(real.line("WAIT 1 30000")).isEqualTo(":1\r\n");
      assertThat(ours.digest()).isEqualTo(real.digest());
    }
  }

  @Test
  @NeedsRedis
  void passwordsAreTheirBytes() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      real.line("CONFIG SET requirepass gr\u00fcn");
      ours.line("CONFIG SET masterauth gr\u00fcn requirepass gr\u00fcn");
      ours.follow(real).linked();
      assertThat(ours.line("CONFIG GET requirepass")).endsWith("$4\r\ngr\u00fcn\r\n");
      assertThat(ours.line("AUTH gr\u00e4n")).startsWith("-WRONGPASS");
      assertThat(ours.line("AUTH gr\u00fcn")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  @Slow
  void aHundredThousandUsersComeFromAFileInDir() throws Exception {
    Files.write(
        folder.resolve("users.acl"),
        IntStream.range(0, 100_000)
            .mapToObj(i -> "user u" + i + " on >p ~k +@all -@dangerous")
            .toList());
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder, "--aclfile", "users.acl")) {
      assertThat(ours.line("AUTH u99999 p")).isEqualTo("+OK\r\n");
      assertThat(ours.line("FLUSHALL")).startsWith("-NOPERM");
    }
  }

  @Test
  @Slow
  void itIsReadyOnlyWhenItsDataIsLoaded() throws Exception {
    try (ReplicationTestNode before = ReplicationTestNode.bundled(folder)) {
      before.line("DEBUG POPULATE 200000");
      before.line("SAVE");
    }
    try (DataServer server =
            DataServer.start(
                ServerConfig.of(List.of("--port", "0", "--dir", folder.toString(), "--save", "")),
                status -> {});
        RawClient client = new RawClient(server.listen())) {
      CountDownLatch ready = new CountDownLatch(1);
      server.whenLoaded(ready::countDown);
      assertThat(ready.await(40, TimeUnit.SECONDS)).isTrue();
      assertThat(client.call("DBSIZE")).isEqualTo(":200000\r\n");
    }
  }

  @Test
  @NeedsRedis
  void aWritableReplicaRemovesItsOwnExpiredKeysAndNotThoseOfItsMaster() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--replica-read-only", "no");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      ours.follow(real).linked();
      real.line("DEBUG SET-ACTIVE-EXPIRE 0");
      real.line("SET masters x PX 1");
      real.line("WAIT 1 30000");
      ours.line("SET own x PX 5");
      ReplicationTestNode.until(() -> ours.number("expired_keys") > 0);
      assertThat(ours.line("DBSIZE")).isEqualTo(":1\r\n");
      assertThat(ours.line("DEBUG OBJECT masters")).contains("encoding:embstr serializedlength:2 ");
      ours.caughtUpWith(real);
    }
  }

  @Test
  void theAppendOnlyFileHasTimestampsIfAskedAndLoadsWithThem() throws Exception {
    for (int start = 1; start <= 2; start++) {
      try (ReplicationTestNode ours =
          ReplicationTestNode.bundled(
              folder, "--appendonly", "yes", "--aof-timestamp-enabled", "yes")) {
        ReplicationTestNode.until(() -> ours.number("loading") == 0);
        assertThat(ours.line("INCR a")).isEqualTo(":" + start + "\r\n");
      }
    }
    assertThat(Files.readString(folder.resolve("appendonlydir/appendonly.aof.1.incr.aof")))
        .containsPattern("#TS:\\d{10}\r\n\\*2");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aClientMaySendAHugePipelineBeforeItReadsAnything() throws Exception {
    String bulk = "$1000\r\n" + "x".repeat(1000) + "\r\n";
    byte[] request = ("*2\r\n$4\r\nECHO\r\n" + bulk).getBytes(UTF_8);
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ours.port())) {
      for (int i = 0; i < 70_000; i++) {
        socket.getOutputStream().write(request);
      }
      socket.getInputStream().skipNBytes(69_999L * bulk.length());
      assertThat(socket.getInputStream().readNBytes(bulk.length())).isEqualTo(bulk.getBytes(UTF_8));
    }
  }
}
