package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.cli.daemon.SupervisorDaemon;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the commands that change a group against supervisors and data servers in this JVM. */
final class GroupCommandsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final List<AutoCloseable> running = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    while (!running.isEmpty()) {
      stopNewest();
    }
  }

  private void stopNewest() throws Exception {
    running.remove(running.size() - 1).close();
  }

  @Test
  void aMasterIsAddedToAndRemovedFromSeveralSupervisors() throws Exception {
    int master = server("");
    int first = supervisor();
    int second = supervisor();
    String both = " --all --yes -h 127.0.0.1:" + first + ",127.0.0.1:" + second;
    String monitor = "monitor m 127.0.0.1:" + master + " 2 down-after-milliseconds 40s" + both;
    assertThat(succeed(monitor).err()).isEmpty();
    assertThat(field(second, "down-after-milliseconds")).isEqualTo("40000");
    succeed(monitor);
    assertThat(run("monitor m 127.0.0.1 " + master + " 1" + both).err())
        .contains("already monitored");
    assertThat(succeed("monitor n 127.0.0.1 " + master + " 3" + both).err())
        .startsWith("warning: quorum 3 cannot be reached with 2 running");
    assertThat(run("set m nosuch 1" + both).status()).isEqualTo(2);

    await().atMost(PATIENCE).until(() -> field(first, "num-other-sentinels").equals("1"));
    succeed("remove m --all --yes -p " + first);
    assertThat(run("master-addr m -p " + first).status()).isEqualTo(3);
    assertThat(run("master-addr m -p " + second).status()).isEqualTo(3);
  }

  @Test
  void monitorCanBeRepeatedWithANodeThatIsNoLongerTheMaster() throws Exception {
    int master = server("");
    int replica = server("replicaof 127.0.0.1 " + master);
    int first = supervisor();
    int added = supervisor();
    await()
        .atMost(PATIENCE)
        .until(() -> RespClient.text(call(master, "INFO", "replication")).contains("=online"));
    succeed("monitor m 127.0.0.1:" + master + " 1 -p " + first);
    await().atMost(PATIENCE).until(() -> field(first, "num-slaves").equals("1"));
    String both = " 1 parallel-syncs 2 --all -h 127.0.0.1:" + added + ",127.0.0.1:" + first;

    succeed("monitor m localhost:" + replica + both);

    for (int supervisor : List.of(first, added)) {
      assertThat(field(supervisor, "port")).isEqualTo(Integer.toString(master));
      assertThat(field(supervisor, "parallel-syncs")).isEqualTo("2");
    }
    CliResult unrelated = run("monitor m 127.0.0.1:" + FreePorts.next() + both);
    assertThat(unrelated.status()).isEqualTo(1);
    assertThat(unrelated.err()).contains("not a node of that group").doesNotContain("remove");
  }

  @Test
  void monitorReadsItsFileLikeAnyOtherAndChangesNothingAfterAMistake() throws Exception {
    int master = server("requirepass secret\n");
    int port = supervisor();
    Path file = directory.resolve("settings");
    String monitor = "monitor m 127.0.0.1:" + master + " 1 --settings " + file + " -p " + port;
    Map<String, String> mistakes =
        Map.of(
            "auth-pass \u201csecret\u201d",
            "typographic quotes",
            "auth-pass ${secret}",
            "unexpanded variable",
            "auth-pass\u00a0secret",
            "U+00A0",
            "secret word",
            "line 1: the setting's name is unknown",
            "write-safety gaurded\nauth-pass secret",
            "Invalid argument");

    for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
      Files.writeString(file, mistake.getKey());
      CliResult refused = run(monitor);
      assertThat(refused.out() + refused.err())
          .contains(mistake.getValue())
          .doesNotContain("secret");
      assertThat(run("status m -p " + port).status()).as(mistake.getKey()).isEqualTo(3);
    }

    Files.writeString(file, "\ufeffauth-pass secret\r\n");
    succeed(monitor);
    await().atMost(PATIENCE).until(() -> !field(port, "runid").isEmpty());
  }

  @Test
  void theStatusOfOneGroupLeavesOutTheRefusalsInAnother() throws Exception {
    int port = supervisor();
    succeed("monitor blog 127.0.0.1:" + server("") + " 1 -p " + port);
    succeed("monitor shop 127.0.0.1:" + server("requirepass secret\n") + " 1 -p " + port);
    await()
        .atMost(PATIENCE)
        .until(() -> run("status --json s* -p " + port).out().contains("is refused by"));

    for (String name : List.of("blog", "b*")) {
      assertThat(run("status --json " + name + " -p " + port).out())
          .contains("blog")
          .doesNotContain("is refused by");
    }
  }

  @Test
  void monitorFindsTheMasterOfAReplicaAndKeepsALoginThatWorks() throws Exception {
    String login = "requirepass 'a b'\nmasterauth 'a b'\n";
    int master = server(login);
    int replica = server(login + "replicaof 127.0.0.1 " + master);
    await()
        .atMost(PATIENCE)
        .until(() -> {
          try (RespClient client = new RespClient(replica, (int) PATIENCE.toMillis())) {
            client.send("AUTH", "a b");
            client.receive((int) PATIENCE.toMillis());
            client.send("INFO", "replication");
            return RespClient.text(client.receive((int) PATIENCE.toMillis()))
                .contains("link_status:up");
          }
        });
    int port = supervisor();
    Path file = directory.resolve("settings");
    String monitor = "monitor m 127.0.0.1:" + replica + " 1 --settings " + file + " -p " + port;

    Files.writeString(file, "# the group's login\n\nauth-pass \"a b\"\n");
    assertThat(succeed(monitor).err()).contains("replicates from", "after REPLICAOF NO ONE");
    assertThat(field(port, "port")).isEqualTo("" + master);
    await().atMost(PATIENCE).until(() -> field(port, "num-slaves").equals("1"));
    await()
        .atMost(PATIENCE)
        .until(() -> {
          var seen = RespClient.toMap(call(port, "SENTINEL", "MASTER", "m"));
          return seen.getOrDefault("last-ping-reply", "").equals(seen.get("last-ok-ping-reply"));
        });

    Files.writeString(file, "auth-pass other\nparallel-syncs 2\n");
    CliResult refused = run(monitor);
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err())
        .contains("refuses the new login", "give auth-user")
        .doesNotContain("other");
    assertThat(field(port, "parallel-syncs")).isEqualTo("1");

    Files.writeString(file, "auth-pass a secret\n");
    assertThat(run(monitor).err()).contains("line 1: expected").doesNotContain("secret");
  }

  @Test
  void monitorWaitsForASupervisorButNotForANameThatIsTaken() throws Exception {
    int master = server("");
    int port = FreePorts.next();
    String monitor = "monitor m 127.0.0.1:%d 1 --wait %s -p " + port;

    CliResult early = run(monitor.formatted(master, "500ms"));
    assertThat(early.status()).isEqualTo(4);
    assertThat(early.err()).contains("no supervisor");

    var waiting =
        CompletableFuture.supplyAsync(
            () -> run(monitor.formatted(master, "1m")), task -> new Thread(task).start());
    supervisor(port);
    assertThat(waiting.get().status()).isZero();
    assertThat(run(monitor.formatted(FreePorts.next(), "1m")).err())
        .contains("not a node of that group")
        .doesNotContain("waiting");
  }

  @Test
  void removeCanBeRepeatedAndSparesAnotherGroupOfThatName() throws Exception {
    int master = server("");
    int port = supervisor();
    succeed("monitor m 127.0.0.1:" + master + " 1 -p " + port);
    String remove = "remove m --yes -p " + port + " --node 127.0.0.1:";

    assertThat(run(remove + port).status()).isEqualTo(3);
    assertThat(succeed(remove + port + " --if-exists --all").err()).contains("was not removed");
    assertThat(field(port, "port")).isEqualTo("" + master);

    succeed(remove + master + " --if-exists");
    assertThat(run("master-addr m -p " + port).status()).isEqualTo(3);
    succeed(remove + master + " --if-exists");
  }

  @Test
  void statusAndDoctorTakeAPatternAndSummarizeManyGroups() throws Exception {
    int master = server("");
    int port = supervisor();
    for (String name : List.of("shop.a", "shop.b", "blog.a", "blog.?")) {
      call(port, "SENTINEL", "MONITOR", name, "127.0.0.1", "" + master, "1");
    }
    ObjectMapper json = new ObjectMapper();

    assertThat(run("status -p " + port).out()).contains("4 groups: ").doesNotContain(": quorum");
    assertThat(run("status shop.* -p " + port).out())
        .contains("shop.a: quorum", "shop.b: quorum")
        .doesNotContain("blog");
    assertThat(json.readTree(run("status shop.* --json -p " + port).out()).findPath("masters"))
        .extracting(group -> group.path("name").asString())
        .containsExactlyInAnyOrder("shop.a", "shop.b");
    assertThat(run("doctor *.a -p " + port).out())
        .contains("shop.a", "blog.a")
        .doesNotContain("shop.b");
    assertThat(run("status blog.? -p " + port).out()).contains("blog.?").doesNotContain("blog.a");
    assertThat(run("status none* -p " + port).status()).isEqualTo(3);
  }

  @Test
  void aNoteOfDoctorIsNoFindingAndNoObstacleToAFailover() throws Exception {
    int master = server("save 3600 1");
    server("save 3600 1\nreplicaof 127.0.0.1 " + master);
    await()
        .atMost(PATIENCE)
        .until(() -> RespClient.text(call(master, "INFO", "replication")).contains("=online"));
    int port = supervisor();
    succeed("monitor m 127.0.0.1:" + master + " 1 -p " + port);
    await().atMost(PATIENCE).until(() -> run("doctor -p " + port).out().contains("NOTE"));

    JsonNode doctor = new ObjectMapper().readTree(run("doctor --json -p " + port).out());

    assertThat(doctor.path("notes").findValuesAsString("code")).containsExactly("early-full-sync");
    assertThat(doctor.path("items").findValuesAsString("code")).doesNotContain("early-full-sync");
    assertThat(run("what-if --json -p " + port).out()).doesNotContain("early-full-sync");
  }

  @Test
  @Slow
  void resetAllMakesEverySupervisorForgetAStoppedPeer() throws Exception {
    int master = server("");
    List<Integer> ports = List.of(supervisor(), supervisor(), supervisor());
    for (int port : ports) {
      succeed("monitor m 127.0.0.1:" + master + " 2 --yes -p " + port);
    }
    for (int port : ports) {
      await().atMost(PATIENCE).until(() -> field(port, "num-other-sentinels").equals("2"));
    }
    stopNewest();
    List<Integer> left = ports.subList(0, 2);
    for (int port : left) {
      await()
          .atMost(PATIENCE)
          .until(() ->
              run("sentinels m -p " + port)
                  .out()
                  .lines()
                  .filter(line -> line.contains("disconnected"))
                  .map(line -> line.split(" +")[1])
                  .toList()
                  .equals(List.of("" + ports.get(2))));
    }

    succeed("reset --all -p " + ports.get(0));
    for (int port : left) {
      assertThat(field(port, "num-other-sentinels")).isEqualTo("1");
    }
  }

  @Test
  @Slow
  void amongEqualReplicasASwitchoverTakesOneThatPassesTheChecks() throws Exception {
    int master = server("");
    List<Integer> replicas =
        List.of(server("replicaof 127.0.0.1 " + master), server("replicaof 127.0.0.1 " + master));
    await()
        .atMost(PATIENCE)
        .until(() -> RespClient.text(call(master, "INFO")).split("state=online", -1).length == 3);
    int supervisor = supervisor();
    succeed("monitor m 127.0.0.1:" + master + " 1 -p " + supervisor);
    String forecast =
        await()
            .atMost(PATIENCE)
            .until(
                () -> run("what-if m -p " + supervisor).out(),
                out -> out.contains(" passed-over:"));
    int other = replicas.get(forecast.contains(":" + replicas.get(0) + " chosen:") ? 1 : 0);
    for (int port : List.of(master, other)) {
      call(port, "ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all");
    }

    succeed("switchover m --yes --timeout 1m -p " + supervisor);
    assertThat(field(supervisor, "port")).isEqualTo("" + other);
  }

  @Test
  void statusListsEachProxyOnceAndShowsAMissingRegistration() throws Exception {
    int master = server("");
    int first = supervisor();
    int second = supervisor();
    for (int port : List.of(first, second)) {
      succeed("monitor m 127.0.0.1:" + master + " 2 --yes -p " + port);
    }

    // Registrations expire, so each attempt renews them.
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> {
          reportProxy(first, "a", "app1:6379", "east", 1);
          reportProxy(second, "a", "app1:6379", "east", 1);
          reportProxy(second, "b", "app2:6379", "", 40);
          assertThat(
                  run("status -p " + first)
                      .out()
                      .lines()
                      .filter(line -> line.startsWith("  proxy ")))
              .map(line -> line.strip().replaceAll(" +", " "))
              .containsExactly(
                  "proxy app1:6379 up, 1 client, zone east",
                  "proxy app2:6379 up, 40 clients, registered with only 1 of 2 supervisors");
          assertThat(run("status --json -p " + first).out())
              .containsIgnoringWhitespaces(
                  "\"address\":\"app2:6379\",\"zone\":null,\"clients\":40");
        });
  }

  private static void reportProxy(
      int supervisor, String id, String address, String zone, int clients) throws IOException {
    call(supervisor, "SENTINEL", "PROXY", "REPORT", "m", id, address, zone, "" + clients, "0", "0");
  }

  private static CliResult run(String line) {
    return CliResult.of(line.split(" "));
  }

  private static CliResult succeed(String line) {
    CliResult result = run(line);
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result;
  }

  private static String field(int supervisor, String name) throws IOException {
    return RespClient.toMap(call(supervisor, "SENTINEL", "MASTER", "m")).getOrDefault(name, "");
  }

  private static RespValue call(int port, String... command) throws IOException {
    try (RespClient client = new RespClient(port, (int) PATIENCE.toMillis())) {
      client.send(command);
      return client.receive((int) PATIENCE.toMillis());
    }
  }

  private int server(String line) throws Exception {
    int port = FreePorts.next();
    String file = write(port, "save \"\"\nrepl-diskless-sync-delay 0\n" + line);
    running.add(DataServer.start(ServerConfig.of(List.of(file)), status -> {}));
    return port;
  }

  private int supervisor() throws Exception {
    return supervisor(FreePorts.next());
  }

  private int supervisor(int port) throws Exception {
    ConfigFile config = ConfigFile.open(ConfigSource.of(write(port, "")), Supervisor::newId);
    running.add(SupervisorDaemon.start(config, Optional.empty(), () -> {}));
    return port;
  }

  private String write(int port, String lines) throws IOException {
    Path home = Files.createDirectory(directory.resolve("node" + port));
    String text = "bind 127.0.0.1\nport " + port + "\ndir '" + home + "'\n" + lines + "\n";
    return Files.writeString(home.resolve("node.conf"), text).toString();
  }
}
