package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master asks its supervisors to promote a replica before it shuts down. */
final class ShutdownHandoverTest {

  private static final String CHANNEL = "__sentinel__:hello";
  private static final String FIRST = "1".repeat(40);
  private static final String SECOND = "2".repeat(40);

  @TempDir Path folder;

  private static WireReplica replicaOf(TestServer server) throws Exception {
    WireReplica replica = new WireReplica(server.port());
    replica.fullSync();
    replica.send("REPLCONF ACK 0");
    TestServer.eventually(() -> server.info("slave0").contains("online"));
    return replica;
  }

  /** Lets the replica catch up, so that the shutdown need not wait for it. */
  private static void hasEverything(TestServer server, WireReplica replica) throws Exception {
    String offset = server.info("master_repl_offset");
    replica.send("REPLCONF ACK " + offset);
    TestServer.eventually(() -> server.info("slave0").contains("offset=" + offset + ","));
  }

  /** A client that subscribes to the hello channel, as a supervisor does. */
  private static RawClient listener(TestServer server) throws IOException {
    RawClient listener = server.connect();
    assertThat(listener.call("SUBSCRIBE", CHANNEL)).contains("subscribe");
    return listener;
  }

  private static void hello(TestServer server, String id) throws IOException {
    String text = "10.0.0.9,26379," + id + ",3,orders,10.0.0.1,6379,2";
    assertThat(server.call("PUBLISH", CHANNEL, text)).startsWith(":");
  }

  private static String asked(String id) {
    return "handover,1," + id + ",orders";
  }

  @Test
  void masterShutsDownAfterItsDemotion() throws Exception {
    try (TestServer server = new TestServer(folder, "--shutdown-timeout", "600");
        WireReplica replica = replicaOf(server);
        RawClient caller = server.connect();
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      assertThat(supervisor.receive()).contains(FIRST);
      assertThat(server.line("client pause 600000 write")).isEqualTo("+OK\r\n");
      caller.send("SHUTDOWN", "NOSAVE");
      assertThat(supervisor.receive()).contains(asked(FIRST));
      assertThat(server.ended).isEqualTo(-1);
      assertThat(server.line("replicaof 127.0.0.1 1")).isEqualTo("+OK\r\n");
      TestServer.eventually(() -> server.ended == 0);
      assertThat(replica).isNotNull();
    }
  }

  @Test
  @Slow
  void unresponsiveSupervisorsAreSkippedBeforeShutdown() throws Exception {
    try (TestServer server = new TestServer(folder, "--shutdown-timeout", "20");
        WireReplica replica = replicaOf(server);
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      hello(server, SECOND);
      assertThat(supervisor.receive() + supervisor.receive()).contains(FIRST, SECOND);
      hasEverything(server, replica);
      server.server().requestEnd();
      assertThat(supervisor.receive()).contains(asked(SECOND));
      assertThat(supervisor.receive()).contains(asked(FIRST));
      TestServer.eventually(() -> server.ended == 0);
    }
  }

  @Test
  void timeThatASupervisorAsksForIsNotTakenFromTheHandover() throws Exception {
    try (TestServer server = new TestServer(folder, "--shutdown-timeout", "600");
        WireReplica replica = replicaOf(server);
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      assertThat(supervisor.receive()).contains(FIRST);
      assertThat(server.line("client pause 600000 write")).isEqualTo("+OK\r\n");
      server.server().requestEnd();
      assertThat(supervisor.receive()).contains(asked(FIRST));
      TestServer.eventually(
          () -> Long.parseLong(server.info("hand_over_wait_milliseconds")) < 149_900);
      assertThat(millisAfterPatience(server)).isEqualTo(150_000);

      // In one packet, so that the server cannot take the end of the pause for a refusal.
      server
          .client
          .sendRaw(
              "CLIENT UNPAUSE\r\nPUBLISH "
                  + CHANNEL
                  + " handover-wait,"
                  + FIRST
                  + "\r\nCLIENT PAUSE 600000 WRITE\r\n")
          .expect("+OK\r\n:1\r\n+OK\r\n");

      assertThat(millisAfterPatience(server)).isGreaterThan(150_000);
      assertThat(replica).isNotNull();
    }
  }

  /** How long the handover may still take once the master has stopped granting time. */
  private static long millisAfterPatience(TestServer server) throws IOException {
    String info = server.call("INFO");
    ToLongFunction<String> field =
        name -> Long.parseLong(info.replaceFirst("(?s).*\n" + name + ":(\\d+).*", "$1"));
    return field.applyAsLong("shutdown_in_milliseconds")
        - field.applyAsLong("hand_over_wait_milliseconds");
  }

  @Test
  void aPauseThatEndsWithoutASuccessorIsARefusal() throws Exception {
    try (TestServer server = new TestServer(folder, "--shutdown-timeout", "600");
        WireReplica replica = replicaOf(server);
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      assertThat(supervisor.receive()).contains(FIRST);
      hasEverything(server, replica);
      assertThat(server.line("client pause 600000 write")).isEqualTo("+OK\r\n");
      server.server().requestEnd();
      assertThat(supervisor.receive()).contains(asked(FIRST));
      TestServer.eventually(() -> !server.info("shutdown_in_milliseconds").isEmpty());
      assertThat(server.line("client unpause")).isEqualTo("+OK\r\n");
      TestServer.eventually(() -> server.ended == 0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHUTDOWN NOSAVE NOW", "SHUTDOWN NOSAVE FORCE"})
  void immediateShutdownSkipsTheHandover(String order) throws Exception {
    try (TestServer server = new TestServer(folder);
        WireReplica replica = replicaOf(server);
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      assertThat(supervisor.receive()).contains(FIRST);
      endsWithoutAsking(server, replica, supervisor, order);
    }
  }

  @Test
  void handoverCanBeDisabled() throws Exception {
    try (TestServer server = new TestServer(folder, "--hand-over-on-shutdown", "no");
        WireReplica replica = replicaOf(server);
        RawClient supervisor = listener(server)) {
      hello(server, FIRST);
      assertThat(supervisor.receive()).contains(FIRST);
      endsWithoutAsking(server, replica, supervisor, "SHUTDOWN NOSAVE");
    }
  }

  private static void endsWithoutAsking(
      TestServer server, WireReplica replica, RawClient supervisor, String order) throws Exception {
    hasEverything(server, replica);
    server.client.send(order.split(" "));
    TestServer.eventually(() -> server.ended == 0);
    assertThat(supervisor.call("PING")).as("the next message").contains("pong");
  }
}
