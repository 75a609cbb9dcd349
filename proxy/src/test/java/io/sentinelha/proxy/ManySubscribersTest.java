package io.sentinelha.proxy;

import static io.sentinelha.proxy.ScriptedNode.bulk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes a proxy with many subscribers through a switchover, with the test as its leader. */
final class ManySubscribersTest {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int COUNT = MoveQueue.FEW + 8;
  private static final String RENEWAL = "subscribe c";
  private static final String EXPIRED = "__keyevent@0__:expired";
  private static final String READ = "XREAD BLOCK 0 STREAMS s 1-0";

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<RespClient> subscribers = new ArrayList<>();
  private final CompletableFuture<String> renewal = new CompletableFuture<>();

  /** Each connection of a node has its own thread. */
  private static final ThreadLocal<Boolean> SUBSCRIBED = ThreadLocal.withInitial(() -> false);

  private final int port = FreePorts.next();
  private volatile String instructions = "";
  private volatile CompletableFuture<String> formersPong =
      CompletableFuture.completedFuture("+OK\r\n");
  private volatile String beforePong = "";
  private volatile String module = "vectorset";
  private final ScriptedNode former =
      open(new ScriptedNode(ServerSocketFactory.getDefault(), this::serveAsFormer));
  private final ScriptedNode target =
      open(new ScriptedNode(ServerSocketFactory.getDefault(), this::serveAsTarget));
  private final ScriptedNode leader =
      open(
          new ScriptedNode(
              ServerSocketFactory.getDefault(),
              command -> command.startsWith("SENTINEL PROXY REPORT") ? instructions : "+OK\r\n"));

  ManySubscribersTest() throws IOException {}

  private <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  @AfterEach
  void closeAll() throws Exception {
    renewal.complete(push("subscribe"));
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  private static String push(String kind) {
    return "*3\r\n" + bulk(kind) + bulk("c") + bulk("1");
  }

  private String serveAsFormer(String command) {
    return command.equals("PING") ? formersPong.join() : serve(command);
  }

  private String serveAsTarget(String command) {
    boolean isSubscriber = command.equals("subscribe " + EXPIRED) || SUBSCRIBED.get();
    SUBSCRIBED.set(isSubscriber);
    return (isSubscriber && command.equals("PING") ? beforePong : "") + serve(command);
  }

  private String serve(String command) {
    return switch (command) {
      case "SUBSCRIBE c", "SUBSCRIBE " + EXPIRED, "subscribe " + EXPIRED -> push("subscribe");
      case READ -> ScriptedNode.NO_ANSWER;
      case RENEWAL -> renewal.join();
      case "INFO modules" -> bulk("module:name=" + module + ",ver=1\r\n");
      case "COMMAND" -> "*1\r\n*3\r\n+incr\r\n:2\r\n*1\r\n+write\r\n";
      default -> command.startsWith("INFO") ? bulk("role:master\r\n") : "+OK\r\n";
    };
  }

  /** The target is the master of epoch 1. An empty scope ends the hold. */
  private void instruct(int epoch, String scope, boolean prepares) {
    instructions =
        ("%%8 +ip +127.0.0.1 +port +%d +config-epoch +%d +hold-id +%d +hold-ms +600000"
                + " +replicas *0 +hold-scope +%s +prepare %s ")
            .formatted(
                (epoch != 1 ? former : target).port(),
                epoch,
                scope.isEmpty() ? 0 : 7,
                scope,
                prepares ? "*3 +127.0.0.1 +" + target.port() + " +1" : "*0")
            .replace(" ", "\r\n");
  }

  private static void until(Callable<Boolean> condition) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
        .until(condition);
  }

  private void awaitReport(String pattern) {
    until(() -> leader.commands.stream().anyMatch(c -> c.matches("SENTINEL PROXY " + pattern)));
  }

  private ProxyServer start(int maxClients) throws Exception {
    return start("--maxclients " + maxClients);
  }

  private ProxyServer start(String option) throws Exception {
    instruct(0, "", false);
    String options =
        "--master m --io-threads 1 --hold-timeout 1h --server-timeout 1h --port %d --sentinels 127.0.0.1:%d %s"
            .formatted(port, leader.port(), option);
    ProxyServer proxy = open(ProxyServer.start(ProxyConfig.of(List.of(options.split(" ")))));
    for (int i = 0; i < COUNT; i++) {
      subscribers.add(open(new RespClient(port, TIMEOUT_MILLIS)));
      subscribers.get(i).call("SUBSCRIBE", "c");
    }
    // The next report shows that the proxy has read the modules.
    until(() -> former.commands.stream().filter("INFO replication"::equals).count() > 1);
    return proxy;
  }

  private void promote(boolean prepares) {
    instruct(0, "all", prepares);
    awaitReport("REPORT .* 7 0");
    instruct(1, "all", prepares);
  }

  private void assertAllMove(ProxyServer proxy) throws IOException {
    awaitReport("REPORT .* 7 1");
    instruct(1, "", false);
    assertAllAreServed();
    assertThat(target.commands).filteredOn(RENEWAL::equals).hasSize(COUNT);
    assertThat(proxy.status().get(0).abandonedMoves()).isZero();
  }

  private void assertAllAreServed() throws IOException {
    for (RespClient subscriber : subscribers) {
      assertThat(RespClient.text(subscriber.call("PING"))).isEqualTo("OK");
    }
  }

  @Test
  void writersGoOnWhileSubscribersMoveAndPublishersWait() throws Exception {
    ProxyServer proxy = start(1_000);
    promote(false);
    awaitReport("PROGRESS .* 0 1");
    former.close();
    instruct(1, "publishers", false);
    RespClient publisher = open(new RespClient(port, TIMEOUT_MILLIS));
    publisher.call("PING");
    publisher.send("PUBLISH", "c", "m");

    open(new RespClient(port, TIMEOUT_MILLIS)).call("INCR", "a");
    assertThat(target.commands).contains("INCR a").doesNotContain("PUBLISH c m");

    renewal.complete(push("subscribe"));
    assertAllMove(proxy);
    assertThat(RespClient.text(publisher.receive(TIMEOUT_MILLIS))).isEqualTo("OK");
  }

  @Test
  void writersWaitForTheSubscribersIfAModuleMayPublish() throws Exception {
    module = "redisgears_2";
    ProxyServer proxy = start(1_000);
    promote(false);
    former.close();
    until(() -> target.commands.stream().filter(RENEWAL::equals).count() == COUNT);

    renewal.complete(push("subscribe"));

    assertAllMove(proxy);
    assertThat(leader.commands).noneMatch(c -> c.matches("SENTINEL PROXY PROGRESS .* 0 1"));
  }

  @Test
  void aBlockedReadThatWaitedForItsTurnStillSurvivesACrash() throws Exception {
    start(1_000);
    for (RespClient subscriber : subscribers) {
      subscriber.close();
      open(new RespClient(port, TIMEOUT_MILLIS)).send(READ.split(" "));
    }
    until(() -> former.unanswered() == COUNT);
    instruct(0, "all", false);
    awaitReport("REPORT .* 7 0");
    formersPong = new CompletableFuture<>(); // The proxy cannot learn why the connections end.
    former.hangUpOnUnanswered();
    until(() -> former.connections() == 1);
    instruct(1, "all", false);
    awaitReport("REPORT .* 7 1");
    instruct(1, "", false);
    until(() -> target.unanswered() == COUNT);
    formersPong.complete("+OK\r\n");

    target.close();
    instruct(2, "", false);

    until(() -> former.unanswered() == 2 * COUNT);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, COUNT})
  void subscribersArePreparedWithinMaxclientsAndGetNoMessageTwice(int room) throws Exception {
    ProxyServer proxy = start(COUNT + room);
    renewal.complete(push("subscribe") + (room == COUNT ? push("message") : ""));
    instruct(0, "", true);
    awaitReport("PROGRESS .* 1 0");
    assertThat(target.commands).hasSize(Math.min(COUNT, 2 * room));

    promote(true);
    assertAllMove(proxy);
  }

  @Test
  void singleSubscriberOfExpiriesIsPreparedAndGetsThoseBeforeItsMove() throws Exception {
    start(1_000);
    for (RespClient subscriber : subscribers) {
      subscriber.close();
    }
    RespClient subscriber = open(new RespClient(port, TIMEOUT_MILLIS));
    subscriber.call("SUBSCRIBE", EXPIRED);
    until(() -> former.connections() == 2);
    instruct(0, "", true);
    awaitReport("PROGRESS .* 1 \\d+ 1 0");
    assertThat(target.commands).containsExactly("subscribe " + EXPIRED);

    beforePong = "*3\r\n" + bulk("message") + bulk(EXPIRED) + bulk("k");
    promote(true);
    assertThat(RespClient.elements(subscriber.receive(TIMEOUT_MILLIS)))
        .map(RespClient::text)
        .containsExactly("message", EXPIRED, "k");
  }

  @Test
  void abortedSwitchoverClosesOnlyTheSpareConnections() throws Exception {
    start(1_000);
    renewal.complete(push("subscribe") + push("message"));
    instruct(0, "", true);
    awaitReport("PROGRESS .* 1 0");
    assertThat(target.connections()).isEqualTo(COUNT);

    instruct(0, "", false);
    until(() -> target.connections() == 0);
    assertAllAreServed();
  }

  @Test
  void fullTargetEndsThePreparation() throws Exception {
    start(1_000);
    renewal.complete("-ERR max number of clients reached\r\n");
    instruct(0, "", true);
    awaitReport("PROGRESS .* 1 0");

    until(() -> target.connections() == 0);
    assertThat(target.commands).hasSizeLessThan(COUNT);
    assertAllAreServed();
  }

  @Test
  void subscribersThatAreLeftAtTheReleaseAreDisconnectedAndCounted() throws Exception {
    ProxyServer proxy = start(1_000);
    promote(false);
    awaitReport("PROGRESS .* 0 1");
    instruct(1, "", false);

    subscribers.forEach(ManySubscribersTest::assertIsDisconnected);
    until(() -> proxy.status().get(0).abandonedMoves() == COUNT && former.connections() == 0);
  }

  @Test
  void onlyAClientOfTheMasterPortCountsAsAnAbandonedMove() throws Exception {
    int replicaPort = FreePorts.next();
    ProxyServer proxy = start("--replica-port " + replicaPort);
    renewal.complete(push("subscribe"));
    // Without replicas, both ports lead to the master and are held. MONITOR cannot move.
    RespClient ofMasterPort = open(new RespClient(port, TIMEOUT_MILLIS));
    RespClient ofReplicaPort = open(new RespClient(replicaPort, TIMEOUT_MILLIS));
    ofMasterPort.call("MONITOR");
    ofReplicaPort.call("MONITOR");

    promote(false);

    assertIsDisconnected(ofMasterPort);
    assertIsDisconnected(ofReplicaPort);
    // The status is a periodic snapshot.
    until(() -> proxy.status().stream().anyMatch(s -> s.epoch() == 1 && s.clients() == COUNT));
    assertThat(proxy.status().get(0).abandonedMoves()).isEqualTo(1);
  }

  private static void assertIsDisconnected(RespClient client) {
    assertThatThrownBy(() -> client.receive(TIMEOUT_MILLIS))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }
}
