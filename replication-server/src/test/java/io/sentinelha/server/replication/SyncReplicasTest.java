package io.sentinelha.server.replication;

import static io.sentinelha.resp.OnExecFailure.BEHIND_UNCONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With sync-replicas, the reply to a write waits for acknowledgements. */
final class SyncReplicasTest {

  private static final String UNCONFIRMED =
      "-UNCONFIRMED Applied here, but not acknowledged by 1 replicas in time\r\n";

  @TempDir Path folder;

  private TestServer server(String... directives) throws Exception {
    TestServer server = new TestServer(folder, directives);
    server.line("CONFIG SET sync-replicas 1");
    return server;
  }

  private static String offset(TestServer server) throws Exception {
    return server.info("master_repl_offset");
  }

  /** Reads up to the GETACK after the term announcement, so that the next one is for a write. */
  private static void join(WireReplica replica) throws Exception {
    replica.fullSync();
    replica.send("REPLCONF ACK 0");
    assertThat(replica.upTo("GETACK\r\n$1\r\n*\r\n")).containsPattern("\\d+/0\\.1\\.\\d+:\\w{40}");
  }

  @Test
  void aReplyToAWriteLeavesWhenTheReplicaHasIt() throws Exception {
    try (TestServer server = server();
        WireReplica replica = new WireReplica(server.port());
        RawClient client = server.connect()) {
      join(replica);
      assertThat(client.call("get", "k")).as("a read does not wait").isEqualTo("$-1\r\n");
      client.send("set", "k", "v");
      replica.upTo("GETACK\r\n$1\r\n*\r\n");
      assertThat(server.line("get k")).as("others do not wait").isEqualTo("$1\r\nv\r\n");
      replica.send("REPLCONF ACK 1");
      replica.send("REPLCONF ACK " + offset(server));
      assertThat(client.receive()).isEqualTo("+OK\r\n");
    }
  }

  /** A stalled master may have been replaced while its replica still acknowledges. */
  @Test
  void stalledMasterSuspendsConfirmations() throws Exception {
    try (TestServer server =
            server("--enable-debug-command", "yes", "--sync-replicas-timeout", "700");
        WireReplica replica = new WireReplica(server.port());
        RawClient client = server.connect()) {
      join(replica);
      server.line("DEBUG SLEEP 1.2");
      client.send("set", "k", "v");
      replica.upTo("GETACK\r\n$1\r\n*\r\n");
      replica.send("REPLCONF ACK " + offset(server));
      assertThat(client.receive()).isEqualTo(UNCONFIRMED);
    }
  }

  @Test
  void aReplicaForWhichWritesWaitGetsItsCopyAtOnce() throws Exception {
    try (TestServer server = server("--repl-diskless-sync-delay", "600");
        WireReplica replica = new WireReplica(server.port())) {
      assertThat(replica.fullSync().dump()).startsWith("REDIS");
    }
  }

  @Test
  void repliesKeepTheirOrderAndReadsBehindAWriteWaitWithIt() throws Exception {
    try (TestServer server = server();
        WireReplica replica = new WireReplica(server.port());
        RawClient client = server.connect()) {
      join(replica);
      client.sendRaw("get a\r\nset a 1\r\nget a\r\n");
      assertThat(client.receive()).as("before the write").isEqualTo("$-1\r\n");
      replica.upTo("GETACK\r\n$1\r\n*\r\n");
      String first = offset(server);
      client.sendRaw("set a 2\r\nget a\r\nmulti\r\nset a 3\r\nget a\r\nexec\r\n");
      replica.upTo("GETACK\r\n$1\r\n*\r\n");
      replica.send("REPLCONF ACK " + first);
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("$1\r\n1\r\n");
      replica.send("REPLCONF ACK " + offset(server));
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("$1\r\n2\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(client.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(client.receive()).isEqualTo("*2\r\n+OK\r\n$1\r\n3\r\n");
    }
  }

  @Test
  void unacknowledgedWriteGetsUnconfirmed() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "200");
        RawClient client = server.connect()) {
      client.sendRaw("get a\r\nset a 1\r\nget a\r\nincr a\r\n");
      assertThat(client.receive()).isEqualTo("$-1\r\n");
      assertThat(client.receive()).isEqualTo(UNCONFIRMED);
      assertThat(client.receive()).isEqualTo("$1\r\n1\r\n");
      assertThat(client.receive()).isEqualTo(UNCONFIRMED);
      assertThat(client.call("get", "a")).as("it was applied").isEqualTo("$1\r\n2\r\n");
    }
  }

  @Test
  void onExecFailureDisconnectAppliesToEveryLibrary() throws Exception {
    try (TestServer server =
            server("--sync-replicas-timeout", "1", "--on-exec-failure", "disconnect");
        RawClient client = server.connect()) {
      client.call("CLIENT", "SETINFO", "LIB-NAME", "redis-py");
      client.sendRaw("set a 1\r\nmulti\r\nincr a\r\nexec\r\nget a\r\n");
      assertThat(client.takeAll()).isEqualTo(UNCONFIRMED + "+OK\r\n+QUEUED\r\n");
      assertThat(server.line("get a")).as("it was applied").isEqualTo("$1\r\n2\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CLIENT SETINFO LIB-NAME redis-py,MULTI",
        "CLIENT SETINFO LIB-NAME redis-py,RESET,MULTI",
        "HELLO 3,MULTI",
        "multi"
      })
  void clientThatIsNotPhpredisGetsAnErrorForItsTransaction(String beginning) throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "1");
        RawClient client = server.connect()) {
      for (String command : beginning.split(",", -1)) {
        client.call(command.split(" "));
      }
      client.sendRaw("INCR a\r\nEXEC\r\nQUIT\r\n");
      assertThat(client.takeAll()).isEqualTo("+QUEUED\r\n" + UNCONFIRMED + "+OK\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"HELLO", "CLIENT SETINFO LIB-NAME phpredis(laravel)"})
  void transactionThatHasWaitedForQueuedIsDisconnected(String greeting) throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "1");
        RawClient client = server.connect()) {
      client.call(greeting.split(" "));
      client.call("MULTI");
      client.call("INCR", "a");
      assertThat(client.send("EXEC").takeAll()).isEmpty();
    }
  }

  @Test
  void pipelinedTransactionGetsItsErrorEarlyAndIsDisconnected() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "1");
        RawClient client = server.connect()) {
      client.sendRaw("SET a 1\r\nMULTI\r\nINCR a\r\nINCR a\r\nEXEC\r\nGET a\r\n");
      assertThat(client.takeAll())
          .isEqualTo(
              UNCONFIRMED + "+OK\r\n+QUEUED\r\n" + UNCONFIRMED + UNCONFIRMED + BEHIND_UNCONFIRMED);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyRequestBehindAnUnconfirmedTransactionGetsAnError(boolean waitsForQueued)
      throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "1");
        RawClient client = server.connect()) {
      client.call("MULTI");
      if (waitsForQueued) {
        client.call("INCR", "a");
      }
      // One is answered, one is rejected, one blocks, and one is not run.
      String rest = "EXEC\r\nGET a\r\nNONSENSE\r\nWAIT 1 0\r\n\r\nPING\r\n";
      assertThat(client.sendRaw((waitsForQueued ? "" : "INCR a\r\n") + rest).takeAll())
          .isEqualTo(UNCONFIRMED.repeat(waitsForQueued ? 1 : 2) + BEHIND_UNCONFIRMED.repeat(4));
    }
  }

  @Test
  void confirmedPipelinedTransactionGetsAllItsReplies() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "600000");
        RawClient client = server.connect();
        WireReplica replica = new WireReplica(server.port())) {
      join(replica);
      client.sendRaw("MULTI\r\nINCR a\r\nEXEC\r\nQUIT\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      replica.send("REPLCONF ACK " + offset(server));
      assertThat(client.takeAll()).isEqualTo("+QUEUED\r\n*1\r\n:1\r\n+OK\r\n");
    }
  }

  @Test
  void demotionFailsATransactionThatWaits() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "600000");
        RawClient client = server.connect()) {
      client.sendRaw("MULTI\r\nINCR a\r\nEXEC\r\nREPLICAOF 127.0.0.1 1\r\n");
      assertThat(client.takeAll()).matches("\\+OK\r\n(-UNCONFIRMED .*\r\n){3}");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requestsAroundTheOneThatFailsATransactionGetOneErrorEach(boolean hasBlocked)
      throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "600000");
        RawClient client = server.connect()) {
      // Behind a request that has blocked, the others run from the client's own buffer.
      client.sendRaw(
          (hasBlocked ? "BLPOP none 0.001" : "PING")
              + "\r\nMULTI\r\nINCR a\r\nEXEC\r\nREPLICAOF 127.0.0.1 1\r\nPING\r\nPING\r\n");
      assertThat(client.takeAll()).matches("(\\*-1|\\+PONG)\r\n\\+OK\r\n(-UNCONFIRMED .*\r\n){5}");
    }
  }

  @ParameterizedTest
  @CsvSource({"CONFIG SET min-replicas-to-write 1, NOREPLICAS", "REPLICAOF 127.0.0.1 1, READONLY"})
  void refusedTransactionIsDisconnectedAtItsExec(String change, String refusal) throws Exception {
    try (TestServer server = server();
        RawClient early = server.connect();
        RawClient late = server.connect()) {
      early.call("MULTI");
      early.call("incr", "a");
      server.line(change);

      assertThat(early.send("exec").takeAll()).isEmpty();
      assertThat(late.sendRaw("MULTI\r\nincr a\r\nget a\r\nexec\r\nping\r\n").takeAll())
          .matches("\\+OK\r\n-" + refusal + " .*\r\n\\+QUEUED\r\n");
    }
  }

  @Test
  void otherTransactionsThatFailKeepTheirConnection() throws Exception {
    try (TestServer server = server("--min-replicas-to-write", "1");
        RawClient client = server.connect()) {
      client.call("MULTI");
      client.call("incr", "a");
      assertThat(client.call("discard")).isEqualTo("+OK\r\n");
      client.call("MULTI");
      client.call("get");
      assertThat(client.call("exec")).as("a wrong command").startsWith("-EXECABORT");

      server.line("CONFIG SET on-exec-failure error");
      client.call("MULTI");
      client.call("incr", "a");
      assertThat(client.call("exec")).startsWith("-EXECABORT");
      server.line("CONFIG SET min-replicas-to-write 0 sync-replicas-timeout 1");
      client.call("MULTI");
      client.call("incr", "a");
      assertThat(client.call("exec")).isEqualTo(UNCONFIRMED);
    }
  }

  @Test
  void whatChangesNoDataIsNeverHeldBack() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "60000");
        RawClient supervisor = server.connect();
        RawClient writer = server.connect()) {
      writer.sendRaw("psetex soon 1 v\r\n");
      TestServer.eventually(() -> server.line("get soon").equals("$-1\r\n"));
      supervisor.sendRaw("publish __sentinel__:hello hi\r\nspublish c hi\r\nping\r\n");
      assertThat(supervisor.receive()).isEqualTo(":0\r\n");
      assertThat(supervisor.receive()).isEqualTo(":0\r\n");
      assertThat(supervisor.receive()).isEqualTo("+PONG\r\n");
      supervisor.sendRaw("multi\r\npublish c hi\r\nget k\r\nexec\r\nwait 0 0\r\n");
      assertThat(supervisor.receive()).isEqualTo("+OK\r\n");
      assertThat(supervisor.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(supervisor.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(supervisor.receive()).isEqualTo("*2\r\n:0\r\n$-1\r\n");
      assertThat(supervisor.receive()).isEqualTo(":0\r\n");
    }
  }

  @Test
  void anAnswerThatRestsOnAnUnconfirmedWriteWaitsForIt() throws Exception {
    try (TestServer server =
            server("--sync-replicas-timeout", "200", "--on-exec-failure", "error");
        RawClient client = server.connect()) {
      assertThat(client.call("del", "other")).as("rests on nothing").isEqualTo(":0\r\n");
      assertThat(client.call("sadd", "s", "a")).isEqualTo(UNCONFIRMED);
      assertThat(client.call("sadd", "s", "a")).as("again").isEqualTo(UNCONFIRMED);
      assertThat(client.call("set", "s", "b", "nx")).isEqualTo(UNCONFIRMED);
      assertThat(client.call("del", "s")).isEqualTo(UNCONFIRMED);
      assertThat(client.call("del", "s")).as("again").isEqualTo(UNCONFIRMED);
      assertThat(client.call("del", "other")).isEqualTo(":0\r\n");
      client.sendRaw("multi\r\ndel s\r\nexec\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(client.receive()).isEqualTo(UNCONFIRMED);
      assertThat(client.call("flushall")).isEqualTo(UNCONFIRMED);
      assertThat(client.call("del", "other")).as("rests on FLUSHALL").isEqualTo(UNCONFIRMED);
      try (WireReplica replica = new WireReplica(server.port())) {
        join(replica);
        replica.send("REPLCONF ACK " + offset(server));
        TestServer.eventually(() -> client.call("del", "other").equals(":0\r\n"));
        assertThat(client.call("del", "s")).isEqualTo(":0\r\n");
      }
    }
  }

  @Test
  void scriptWithUndeclaredKeysWaitsForUnconfirmedWrites() throws Exception {
    String once =
        "if redis.call('exists', 'j') == 1 then return 0 end return redis.call('incr', 'j')";
    try (TestServer server = server("--sync-replicas-timeout", "200");
        RawClient client = server.connect()) {
      assertThat(client.call("eval", once, "0")).isEqualTo(UNCONFIRMED);
      assertThat(client.call("eval", once, "0")).as("again").isEqualTo(UNCONFIRMED);
      assertThat(client.call("eval", "return redis.call('exists', 'other')", "0"))
          .isEqualTo(":0\r\n");
    }
  }

  @Test
  void aNewMasterConfirmsWhatTheOldOneWroteOnlyWithItsReplicas() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "200");
        RawClient client = server.connect()) {
      client.call("sadd", "s", "a");
      server.line("REPLICAOF 127.0.0.1 1");
      server.line("REPLICAOF NO ONE");
      assertThat(client.call("sadd", "s", "a")).isEqualTo(UNCONFIRMED);
    }
  }

  @Test
  void aClientThatSaysGoodbyeGetsItsReplyFirst() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "200");
        RawClient client = server.connect()) {
      client.sendRaw("set a 1\r\nquit\r\n");
      assertThat(client.receive()).isEqualTo(UNCONFIRMED);
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.isClosed()).isTrue();
    }
  }

  @Test
  void disablingSyncReplicasReleasesHeldReplies() throws Exception {
    try (TestServer server = server();
        RawClient client = server.connect()) {
      client.sendRaw("set a 1\r\nget a\r\n");
      TestServer.eventually(() -> server.line("get a").equals("$1\r\n1\r\n"));
      server.line("CONFIG SET sync-replicas 0");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("$1\r\n1\r\n");
      assertThat(client.call("incr", "a")).isEqualTo(":2\r\n");
    }
  }

  @Test
  @NeedsRedis
  void aRealReplicaAcknowledgesWithoutDelay() throws Exception {
    try (TestServer server = server("--sync-replicas-timeout", "30000");
        RealServer real =
            RealServer.start(
                Files.createTempDirectory(folder, "real"),
                "--replicaof",
                "127.0.0.1 " + server.port());
        RawClient replica = new RawClient(real.port());
        RawClient client = server.connect()) {
      FullSyncTest.isUp(replica);
      for (int round = 0; round < 50; round++) {
        StringBuilder pipeline = new StringBuilder();
        for (int i = 0; i < 16; i++) {
          pipeline.append("incr n\r\nget n\r\n");
        }
        client.sendRaw(pipeline.toString());
        for (int i = 0; i < 16; i++) {
          int expected = 16 * round + i + 1;
          assertThat(client.receive()).isEqualTo(":" + expected + "\r\n");
          assertThat(client.receive()).contains(Integer.toString(expected));
        }
      }
      // Unless it is asked, a replica acknowledges only once a second.
      Matcher asked =
          Pattern.compile("cmdstat_replconf:calls=(\\d+)")
              .matcher(replica.call("info", "commandstats"));
      assertThat(asked.find()).isTrue();
      assertThat(Integer.parseInt(asked.group(1))).as("GETACKs in fifty rounds").isGreaterThan(40);
      assertThat(replica.call("get", "n")).isEqualTo("$3\r\n800\r\n");
    }
  }

  @Test
  void clientThatDisablesSyncReplicasGetsItsRepliesInOrder() throws Exception {
    try (TestServer server = server();
        RawClient client = server.connect()) {
      client.sendRaw("ping\r\nget a\r\nconfig set sync-replicas 0\r\nping\r\n");
      assertThat(client.receive()).isEqualTo("+PONG\r\n");
      assertThat(client.receive()).isEqualTo("$-1\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("+PONG\r\n");
      client.sendRaw("config set sync-replicas 1\r\n");
      client.sendRaw("multi\r\nget a\r\nconfig set sync-replicas 0\r\nexec\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("+OK\r\n");
      assertThat(client.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(client.receive()).isEqualTo("+QUEUED\r\n");
      assertThat(client.receive()).isEqualTo("*2\r\n$-1\r\n+OK\r\n");
    }
  }

  @Test
  void aReplicaThatNeverSawItsMasterConfirmsNothingByItselfWhenItIsPromoted() throws Exception {
    try (TestServer server =
        new TestServer(folder, "--sync-replicas-timeout", "200", "--replicaof", "127.0.0.1 1")) {
      // A master would begin to count its writes now.
      assertThat(server.line("CONFIG SET sync-replicas 1")).isEqualTo("+OK\r\n");
      server.line("REPLICAOF NO ONE");
      assertThat(server.line("set k v")).isEqualTo(UNCONFIRMED);
    }
  }
}
