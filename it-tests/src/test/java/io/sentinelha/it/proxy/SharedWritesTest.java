package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Resources;
import io.sentinelha.proxy.session.SharedStream;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Many clients write at once through a proxy that waits for replicas, and notice nothing. */
@NeedsRedis
@SharesCores
@SuppressWarnings("NullAway.Init") // The test starts the group.
final class SharedWritesTest {
  private static final int CLIENTS = 24;
  private static final int EXCHANGES = Soak.count("proxy.exchanges", 150, 3_000);
  private static final List<String> USERS =
      List.of(
          "app on >secret ~* &* +@all -@admin",
          "counter on >secret ~* &* +@all -set -hset",
          "quiet on >secret ~* resetchannels +@all");

  @TempDir private Path directory;
  @RegisterExtension final Resources resources = new Resources();
  private ProcessGroup group;
  private RunningProxy proxy;

  /** One story, because a group takes longer to start than all steps together. */
  @Test
  void sharingIsInvisible() throws Exception {
    GroupBuilder builder =
        Product.group(RunningProxy.TIMEOUT_MILLIS)
            .failoverTimeout(RunningProxy.TIMEOUT_MILLIS)
            .servers(ProcessGroup.REDIS_SERVERS);
    group = resources.add(builder.start(directory));
    for (ServerProcess server : group.servers()) {
      prepare(server.port);
    }
    proxy = startProxy("yes");

    conversationsAreAsDirect();
    aWaitCountsOnlyReplicasWithTheSharedWrite();
    aChangedPasswordEndsNoClient();
    aKilledClientEndsAlone();
    aDeletedUserEndsAllItsClients();
    clientsThatOnlyWriteAreNotIdle();
    theSettingTurnsItOff();
  }

  private RunningProxy startProxy(String shares) throws Exception {
    String options = "--io-threads 1 --wait-replicas 1 --wait-timeout 60000 --share-writes ";
    return resources.add(RunningProxy.start(group, (options + shares).split(" ")));
  }

  private static void prepare(int port) throws IOException {
    for (String user : USERS) {
      Query.ok(port, ("ACL SETUSER " + user).split(" "));
    }
    Query.ok(port, "CONFIG", "SET", "slowlog-log-slower-than", "0", "slowlog-max-len", "2000");
  }

  private String master(String command) throws IOException {
    try (ScriptedClient admin = new ScriptedClient(group.primary().port)) {
      return RespClient.text(admin.callForValue(command));
    }
  }

  /** The commands that shared connections have lately carried, by the slow log. */
  private List<String> sharedCommands() throws IOException {
    try (ScriptedClient admin = new ScriptedClient(group.primary().port)) {
      return RespClient.elements(admin.callForValue("SLOWLOG GET 2000")).stream()
          .map(RespClient::elements)
          .filter(entry -> RespClient.text(entry.get(5)).equals(SharedStream.NAME))
          .map(entry -> RespClient.elements(entry.get(3)).stream().map(RespClient::text))
          .map(words -> words.collect(Collectors.joining(" ")))
          .toList();
    }
  }

  private void conversationsAreAsDirect() throws Exception {
    try (RealServer reference =
        RealServer.start(Files.createDirectory(directory.resolve("direct")))) {
      prepare(reference.port());
      List<List<String>> direct = converse(reference.port(), () -> null);
      Callable<@Nullable Void> switchOver =
          () -> {
            until(() -> sharedCommands().stream().anyMatch(shared -> shared.startsWith("INCR")));
            Switchovers.perform(group.supervisors().get(0), 1);
            group.heal();
            return null;
          };

      assertThat(converse(proxy.port(), switchOver)).isEqualTo(direct);
    }
    assertThat(master("CLIENT LIST"))
        .doesNotContainPattern("name=" + SharedStream.NAME + " .* user=quiet");
  }

  /** Each client does the second half of its exchanges after the interruption. */
  private static List<List<String>> converse(int port, Callable<?> interruption) throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<List<String>>> clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(number -> threads.submit(() -> converse(port, number, interrupted)))
              .toList();
      try {
        interruption.call();
      } finally {
        interrupted.countDown();
      }
      List<List<String>> transcripts = new ArrayList<>();
      for (Future<List<String>> client : clients) {
        transcripts.add(client.get());
      }
      return transcripts;
    }
  }

  private static List<String> converse(int port, int number, CountDownLatch interrupted)
      throws IOException {
    Random random = new Random(number);
    List<String> observed = new ArrayList<>();
    try (ScriptedClient client = new ScriptedClient(port)) {
      client.call("AUTH " + USERS.get(number % USERS.size()).split(" ", -1)[0] + " secret");
      client.call("HELLO " + (2 + number % 2));
      for (int i = 0; i < EXCHANGES; i++) {
        List<String> commands = RandomCommands.drawFor("c" + number, random);
        client.send(commands);
        observed.add(commands + ": " + client.receive(commands.size()));
        if (i == EXCHANGES / 2) {
          countUntil(interrupted, port, "n" + number);
        }
      }
      client.call("RESET");
      for (int key = 0; key < 8; key++) {
        client.call("SELECT " + key / 4);
        observed.add(client.call("DUMP c" + number + ":" + key % 4));
      }
    }
    return observed;
  }

  /** Keeps writes in flight, none of which may be lost, doubled or given to another client. */
  private static void countUntil(CountDownLatch end, int port, String key) throws IOException {
    try (ScriptedClient client = new ScriptedClient(port)) {
      for (long count = 1; end.getCount() > 0; count++) {
        assertThat(client.callForValue("INCR " + key)).isEqualTo(new RespValue.Int(count));
      }
    }
  }

  private ScriptedClient logIn(String user) throws IOException {
    ScriptedClient client = resources.add(new ScriptedClient(proxy.port()));
    client.call("AUTH " + user + " secret");
    return client;
  }

  /** Ends with a shared write of the second client. */
  private void writeUntilShared(ScriptedClient first, ScriptedClient second) {
    until(() -> {
      master("SLOWLOG RESET");
      assertThat(first.callForValue("INCR first")).isInstanceOf(RespValue.Int.class);
      assertThat(second.callForValue("INCR second")).isInstanceOf(RespValue.Int.class);
      return sharedCommands().contains("INCR second");
    });
  }

  private void aWaitCountsOnlyReplicasWithTheSharedWrite() throws Exception {
    ScriptedClient first = logIn("app");
    ScriptedClient second = logIn("app");
    writeUntilShared(first, second);
    ServerProcess replica =
        group.servers().stream()
            .filter(any -> any.port != group.primary().port)
            .findAny()
            .orElseThrow();
    replica.pause();

    writeUntilShared(first, second);

    assertThat(second.callForValue("WAIT 2 100")).isNotEqualTo(new RespValue.Int(2));
    replica.resume();
    assertThat(second.callForValue("WAIT 2 0")).isEqualTo(new RespValue.Int(2));
  }

  private void aChangedPasswordEndsNoClient() throws Exception {
    ScriptedClient first = logIn("counter");
    ScriptedClient second = logIn("counter");
    writeUntilShared(first, second);

    master("ACL SETUSER counter resetpass >other");

    writeUntilShared(first, second);
    assertThat(first.call("SET first 0")).contains("NOPERM");
    assertThat(resources.add(new ScriptedClient(proxy.port())).call("AUTH counter secret"))
        .contains("WRONGPASS");
  }

  private void aKilledClientEndsAlone() throws Exception {
    ScriptedClient first = logIn("app");
    ScriptedClient second = logIn("app");
    writeUntilShared(first, second);

    master("CLIENT KILL ID " + RespClient.text(first.callForValue("CLIENT ID")));

    assertThat(first.receive()).isEqualTo(ScriptedClient.CLOSED);
    ScriptedClient third = logIn("app");
    writeUntilShared(third, second);
    Matcher shared =
        Pattern.compile("(?m)^id=(\\d+) .* name=" + SharedStream.NAME)
            .matcher(master("CLIENT LIST"));
    while (shared.find()) {
      master("CLIENT KILL ID " + shared.group(1));
    }
    until(() -> !master("CLIENT LIST").contains(SharedStream.NAME));
    second.call("PING"); // The proxy has seen the close by now.
    writeUntilShared(third, second);
  }

  private void aDeletedUserEndsAllItsClients() throws Exception {
    ScriptedClient first = logIn("app");
    ScriptedClient second = logIn("app");
    writeUntilShared(first, second);

    master("ACL DELUSER app");

    assertThat(List.of(first.receive(), second.receive())).containsOnly(ScriptedClient.CLOSED);
  }

  private void clientsThatOnlyWriteAreNotIdle() throws Exception {
    ScriptedClient first = logIn("default");
    ScriptedClient second = logIn("default");
    writeUntilShared(first, second);
    ScriptedClient idle = logIn("default");
    idle.call("CLIENT SETNAME idle");

    master("CONFIG SET timeout 1");

    until(() -> {
      writeUntilShared(first, second);
      return !master("CLIENT LIST").contains("name=idle");
    });
    master("CONFIG SET timeout 0");
    writeUntilShared(first, second);
  }

  private void theSettingTurnsItOff() throws Exception {
    proxy = startProxy("no");
    ScriptedClient first = logIn("default");
    ScriptedClient second = logIn("default");
    master("SLOWLOG RESET");

    for (int i = 0; i < 50; i++) {
      first.call("INCR first");
      second.call("INCR second");
    }

    assertThat(sharedCommands()).noneMatch(command -> command.startsWith("INCR"));
  }
}
