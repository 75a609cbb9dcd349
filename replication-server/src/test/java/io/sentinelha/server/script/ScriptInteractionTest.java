package io.sentinelha.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how scripts interact with replicas, the AOF, limits and other clients. */
final class ScriptInteractionTest {

  private static final String WRITE = "return redis.call('incr', 'n')";
  private static final String ENDLESS = "while true do pcall(function() while true do end end) end";

  @TempDir private Path folder;

  private static void awaitBusy(ReplicationTestNode server) {
    ReplicationTestNode.until(() -> server.line("PING").startsWith("-BUSY"));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  @NeedsRedis
  void onlyScriptsThatMayWriteWaitInAPause(boolean isOurs) throws Exception {
    String reading = "#!lua flags=no-writes\nreturn 1";
    try (ReplicationTestNode server =
            isOurs ? ReplicationTestNode.bundled(folder) : ReplicationTestNode.real(folder);
        RawClient client = new RawClient(server.port())) {
      client.call(
          "FUNCTION",
          "LOAD",
          "#!lua name=l\nredis.register_function{function_name='f',"
              + " callback=function() return 1 end, flags={'no-writes'}}");
      String sha = client.call("SCRIPT", "LOAD", reading).lines().toList().get(1);
      server.line("CLIENT PAUSE 600000 WRITE");

      assertThat(client.call("EVAL", reading, "0")).isEqualTo(":1\r\n");
      assertThat(client.call("EVALSHA", sha, "0")).isEqualTo(":1\r\n");
      client.call("MULTI");
      client.call("FCALL", "f", "0");
      assertThat(client.call("EXEC")).isEqualTo("*1\r\n:1\r\n");
      client.send("EVAL", "#!lua\nreturn 2", "0");
      ReplicationTestNode.until(() -> server.info("blocked_clients").equals("1"));
      server.line("CLIENT UNPAUSE");
      assertThat(client.receive()).isEqualTo(":2\r\n");
    }
  }

  @Test
  @NeedsRedis
  void effectsReachRedisAndTheAppendOnlyFileAlsoWhenTheScriptFails() throws Exception {
    String digest;
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--appendonly", "yes");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      real.follow(ours).linked();
      ours.call(
          "EVAL",
          "redis.call('sadd', 's', 1, 2, 3) redis.call('spop', 's') redis.call('select', 3)"
              + " redis.call('set', 't', redis.call('time')[2]) error('late')",
          "0");
      real.caughtUpWith(ours);
      digest = real.digest();

      assertThat(ours.line("SCARD s")).isEqualTo(":2\r\n");
      assertThat(ours.digest()).isEqualTo(digest);
    }
    try (ReplicationTestNode again =
        ReplicationTestNode.bundled(folder.resolve("ours"), "--appendonly", "yes")) {
      ReplicationTestNode.until(() -> again.info("loading").equals("0"));
      assertThat(again.digest()).isEqualTo(digest);
    }
  }

  @Test
  @NeedsRedis
  void aSlowScriptInATransactionIsKilledAndTheMastersWritesWaitForThat() throws Exception {
    try (ReplicationTestNode master = ReplicationTestNode.real(folder.resolve("real"));
        ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--lua-time-limit", "1");
        RawClient caller = new RawClient(ours.port())) {
      ours.follow(master).caughtUpWith(master);
      caller.call("MULTI");
      caller.call("EVAL", ENDLESS, "0");
      caller.call("GET", "late");
      caller.send("EXEC");
      awaitBusy(ours);
      master.line("SET late 1");
      master.line("PING");
      caller.send("ECHO", "behind");

      try (RawClient newcomer = new RawClient(ours.port())) {
        assertThat(newcomer.call("SCRIPT", "KILL")).isEqualTo("+OK\r\n");
      }

      assertThat(caller.receive()).startsWith("*2\r\n-ERR Script killed").endsWith("$-1\r\n");
      assertThat(caller.receive()).contains("behind");
      ReplicationTestNode.until(() -> ours.line("EXISTS late").equals(":1\r\n"));
    }
  }

  @Test
  void partlyRunScriptIsNeitherKilledNorSaved() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder, "--appendonly", "yes", "--lua-time-limit", "1");
        RawClient caller = new RawClient(ours.port())) {
      ReplicationTestNode.until(() -> ours.line("SET whole 1").startsWith("+"));
      caller.send("EVAL", "redis.call('set', 'half', 1) " + ENDLESS, "0");
      awaitBusy(ours);

      assertThat(ours.line("SCRIPT KILL")).startsWith("-UNKILLABLE");
      assertThat(ours.line("SHUTDOWN")).startsWith("-BUSY");
    }
    try (ReplicationTestNode again = ReplicationTestNode.bundled(folder, "--appendonly", "yes")) {
      ReplicationTestNode.until(() -> again.info("loading").equals("0"));
      assertThat(again.line("KEYS *")).isEqualTo("*1\r\n$5\r\nwhole\r\n");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIG SET min-replicas-to-write 1, -NOREPLICAS",
    "CONFIG SET maxmemory 1, -OOM",
    "ACL SETUSER default resetkeys, -ERR The user executing",
    "CONFIG SET sync-replicas 1 sync-replicas-timeout 10, -UNCONFIRMED"
  })
  void writeGuardsApplyToScripts(String order, String refusal) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder)) {
      assertThat(ours.call("EVAL", WRITE, "0")).isEqualTo(":1\r\n");
      assertThat(ours.line(order)).isEqualTo("+OK\r\n");

      assertThat(ours.call("EVAL", WRITE, "0")).startsWith(refusal);
      assertThat(ours.call("EVAL", "#!lua\n" + WRITE, "0")).startsWith(refusal);
      assertThat(ours.call("EVAL_RO", "return 5", "0")).isEqualTo(":5\r\n");
    }
  }

  @Test
  @NeedsRedis
  void aScriptThatWaitedThroughASwitchoverDoesNotWrite() throws Exception {
    try (ReplicationTestNode next = ReplicationTestNode.real(folder.resolve("real"));
        ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        RawClient caller = new RawClient(ours.port())) {
      ours.line("CLIENT PAUSE 600000 WRITE");
      caller.send("EVAL", WRITE, "0");
      ReplicationTestNode.until(() -> ours.line("CLIENT LIST").matches("(?s).* qbuf=[1-9].*"));
      ours.follow(next).line("CLIENT UNPAUSE");

      assertThat(caller.receive()).startsWith("-READONLY");
    }
  }

  @Test
  void aLibraryThatIsLoadedAgainDrawsOtherNumbers() throws Exception {
    String library =
        "#!lua name=dice\nredis.register_function{Function_Name = 'draw',"
            + " callback = function() return math.random(1e9) end}";
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder)) {
      ours.call("FUNCTION", "LOAD", library);
      String first = ours.line("FCALL draw 0");
      ours.call("FUNCTION", "LOAD", "REPLACE", library);
      assertThat(ours.line("FCALL draw 0")).startsWith(":").isNotEqualTo(first);
    }
  }

  @Test
  void aTableThatIsUsedAsAQueueKeepsItsItems() throws Exception {
    String queue =
        "local q, sum = {1, 2}, 0 for i = 3, 200002 do q[i] = i"
            + " sum = sum + q[i - 2] q[i - 2] = nil end return sum";
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder)) {
      assertThat(ours.call("EVAL", queue, "0")).isEqualTo(":20000100000\r\n");
    }
  }

  @Test
  @NeedsRedis
  void slowScriptNoticesAReplicaDisconnecting() throws Exception {
    String waits = "while not redis.call('info', 'replication'):find('connected_slaves:0') do end";
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--lua-time-limit", "1");
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"));
        RawClient caller = new RawClient(ours.port())) {
      real.follow(ours).linked();
      caller.send("EVAL", waits + " return 1", "0");
      awaitBusy(ours);

      real.line("REPLICAOF NO ONE");

      assertThat(caller.receive()).isEqualTo(":1\r\n");
    }
  }
}
