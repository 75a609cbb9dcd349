package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.it.Waits;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Moves in from sources that differ from a default server. */
final class SourceSurveyTest {

  private static final String SCRIPT = "return(redis.call('INCR','counter'))";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Site site;

  @RegisterExtension final Resources resources = new Resources();

  @BeforeAll
  static void startSupervisors() throws IOException {
    site = Site.supervised(directory.resolve("new"));
  }

  @AfterAll
  static void stopSupervisors() {
    site.close();
  }

  private Operator start(String name, List<String> program, int servers, String... lines)
      throws IOException {
    SiteGroup source =
        resources.add(new SiteGroup(Site.unsupervised(directory.resolve("old")), name));
    source.start(program, servers, lines).fill(1);
    SiteGroup group = resources.add(new SiteGroup(site, name)).start(Product.REDIS_SERVER, 2);
    group.startProxy(source.asSource(List.of()));
    group.awaitHealthy();
    return new Operator(group, source);
  }

  @Test
  void aSourceThatCannotWorkIsRefusedBeforeAnyChange() throws Exception {
    Operator operator = start("refused", Product.REDIS_SERVER, 1);
    String usual = Files.readString(fileOf(operator));

    restartSource(operator, usual + "\ndatabases 32");
    assertThat(operator.refused("follow --dry-run --force")).contains("'databases 32'");

    restartSource(operator, usual + "\nrename-command PSYNC ''");
    assertThat(operator.refused("follow --force")).contains("PSYNC", "sentinel restore");

    restartSource(operator, usual + "\nuser default on >" + Site.PASSWORD + " ~* &* +@all -psync");
    assertThat(operator.refused("follow")).contains("PSYNC with NOPERM");

    restartSource(
        operator, usual + "\nuser default on >" + Site.PASSWORD + " ~* &* +@all -config|set");
    assertThat(operator.run("follow --dry-run")).contains("not checked", "--source-profile");
    assertThat(
            operator.run(
                "follow --dry-run --source-profile " + operator.source().profile(List.of())))
        .contains("no switchover could stop", "CONFIG SET");

    restartSource(
        operator,
        usual + "\nrename-command FLUSHDB other\nclient-output-buffer-limit replica 1mb 0 0");
    assertThat(operator.run("follow --dry-run")).contains("disabled FLUSHDB.", "only 1.0 MB");
    assertThat(site.info(operator.source().master(), "sync_full")).isEqualTo("0");

    restartSource(operator, usual + "\nrename-command CONFIG ''");
    assertThat(operator.group().status("role-epoch")).isEqualTo("0");

    operator.source().fill(1);
    assertThat(operator.run("follow")).contains("CONFIG", "standby promote");
    assertThat(site.text(site.supervisors.get(0), "SENTINEL STATUS refused"))
        .contains("\"note\":true,\"code\":\"source-unsuitable\"");
    operator.run("promote --yes");
    operator.group().assertKeysOnEveryNode(operator.source().keyCount());
  }

  @Test
  void followCopiesTheUsersAndSettingsThatClientsNeed() throws Exception {
    Operator operator =
        start(
            "copied",
            Product.REDIS_SERVER,
            1,
            "user shop on >other ~shop:* +@all -flushall",
            "user guest on nopass +ping",
            "notify-keyspace-events Ex",
            "appendfsync no");
    String follow = "follow --source-profile " + operator.source().profile(List.of());
    ServerProcess head = operator.group().master();

    assertThat(operator.run(follow)).contains("--copy-config copies", "the user 'shop'");
    assertThat(site.text(head, "ACL DRYRUN shop PING")).contains("not found");

    operator.run(follow + " --copy-config");
    for (ServerProcess node : operator.group().nodes) {
      assertThat(site.text(node, "ACL DRYRUN shop GET shop:1")).isEqualTo("OK");
      assertThat(site.text(node, "ACL DRYRUN shop FLUSHALL")).contains("no permissions");
    }
    assertThat(operator.run("switchover --dry-run"))
        .contains("'guest'", "appendfsync")
        .doesNotContain("'shop'", "notify-keyspace-events");
  }

  @Test
  void aStandbyThatHasOutgrownItsLimitWarnsBeforeThePromotion() throws Exception {
    Operator operator = start("outgrown", Product.REDIS_SERVER, 1);
    operator.run("follow");
    assertThat(operator.run("promote --dry-run")).contains("keeps").doesNotContain("evict");

    setOnEveryNode(operator, "maxmemory 500kb");
    Waits.until(
        "status advises a limit for all nodes",
        () ->
            site.text(site.supervisors.get(0), "SENTINEL STATUS outgrown")
                .contains("sentinel set-server outgrown maxmemory"));

    setOnEveryNode(operator, "maxmemory-policy allkeys-lru");
    Waits.until(
        "the policy is seen",
        () ->
            !site.text(site.supervisors.get(0), "SENTINEL STATUS outgrown")
                .contains("sentinel set-server outgrown maxmemory"));
    assertThat(operator.run("promote --dry-run")).contains("keeps", "refuses writes");

    operator.run("promote --yes");
    ServerProcess master = operator.group().master();
    assertThat(site.info(master, "maxmemory_policy")).isEqualTo("noeviction");
    assertThat(site.info(master, "evicted_keys")).isEqualTo("0");
  }

  private static void setOnEveryNode(Operator operator, String setting) throws IOException {
    for (ServerProcess node : operator.group().nodes) {
      assertThat(site.text(node, "CONFIG SET " + setting)).isEqualTo("OK");
    }
  }

  @Test
  void redis6IsStoppedWithItsScriptsAndItsReplica() throws Exception {
    Operator operator =
        start(
            "older",
            List.of(ServerBinary.olderPath(), "{conf}"),
            2,
            "user reader on >other ~* +get",
            "user queue on >other ~* +evalsha +incr",
            "user one on >other +evalsha|abc");
    ServerProcess master = operator.source().master();
    RespValue users = site.call(master, "ACL LIST");
    operator.run("follow");

    failAfterTheStop(operator);
    assertThat(site.call(master, "ACL LIST")).isEqualTo(users);
    assertThat(site.text(master, "EVAL " + SCRIPT + " 0")).isEqualTo("1");
    assertThat(fileOf(operator)).content().doesNotContain("1000000", "stopped-scripts");

    operator.run("switchover --force");
    assertThat(site.text(master, "EVAL " + SCRIPT + " 0")).startsWith("NOPERM");
    for (ServerProcess server : operator.source().nodes) {
      server.kill();
      server.restart();
      site.awaitReady(server);
      site.ok(server, "REPLICAOF NO ONE");
      assertThat(site.text(server, "EVAL " + SCRIPT + " 0")).startsWith("NOPERM");
      assertThat(site.text(server, "SET a b")).startsWith("NOREPLICAS");
    }
  }

  @Test
  void aFileThatIncludesUsersSurvivesTheWholeMove() throws Exception {
    Path users =
        Files.writeString(directory.resolve("users.conf"), "user shop on >other ~* +@all\n");
    Operator operator = start("included", Product.REDIS_SERVER, 1, "include " + users);
    SiteGroup group = operator.group();
    String file = Files.readString(fileOf(operator));
    String digest = site.text(operator.source().master(), "SCRIPT LOAD " + SCRIPT);
    operator.run("follow");
    assertThat(operator.refused("cleanup")).contains("needs its link");

    operator.run("switchover --abort");
    failAfterTheStop(operator);
    assertThat(operator.run("switchover --dry-run")).contains("--keep-source-files", "NOSCRIPT");

    ServerProcess proxy = group.proxy().orElseThrow();
    Waits.until("the proxy forwards", () -> site.text(proxy, "SET a b").equals("OK"));
    assertThat(scriptExists(proxy, digest)).isFalse();
    site.call(proxy, "SCRIPT LOAD " + SCRIPT);
    assertThat(scriptExists(proxy, digest)).isTrue();

    assertThat(operator.run("switchover --keep-source-files"))
        .contains("takes writes again if it restarts");
    assertThat(fileOf(operator)).hasContent(file);
    Waits.until("the proxy has moved", () -> site.text(proxy, "SET a b").equals("OK"));
    assertThat(site.text(proxy, "EVALSHA " + digest + " 0")).isEqualTo("1");

    operator.run("cleanup");
    assertThat(group.status("standby-link")).isEmpty();
    if (Soak.isOn()) {
      aFollowThatCannotSyncIsUndone(operator);
    }
  }

  /** The command waits for half a minute before it gives up. */
  private static void aFollowThatCannotSyncIsUndone(Operator operator) throws IOException {
    SiteGroup group = operator.group();
    int unused = Ports.free(1).get(0);
    for (ServerProcess supervisor : site.supervisors) {
      site.ok(supervisor, "SENTINEL SET " + group.name + " standby-link 127.0.0.1:" + unused);
    }
    site.ok(operator.source().master(), "CONFIG SET min-replicas-to-write 0");
    Waits.until("the link has seen that", () -> group.status("source-stopped").equals("0"));

    assertThat(operator.refused("follow --discard --force --yes")).contains("former role");

    group.awaitWritable();
    assertThat(site.text(group.master(), "GET counter")).isEqualTo("1");
  }

  /** A paused replica holds the switchover up, while the head gets a key that the source lacks. */
  private static void failAfterTheStop(Operator operator) throws Exception {
    ServerProcess head = operator.group().master();
    ServerProcess replica = operator.group().nodes.get(1);
    site.ok(replica, "CLIENT PAUSE 600000 WRITE");
    operator.source().awaitWritable();
    FutureTask<String> switchover =
        new FutureTask<>(() -> operator.refused("switchover --force --timeout 2m"));
    new Thread(switchover).start();
    Waits.until(
        "the source is stopped",
        () -> switchover.isDone() || operator.source().tryWrite().startsWith("NOREPLICAS"));
    alter(head, "SET extra 1");
    site.ok(replica, "CLIENT UNPAUSE");

    assertThat(switchover.get()).contains("aborted", "101 keys at the source, and 102 keys here");
    assertThat(operator.source().tryWrite()).isEqualTo("OK");
    alter(head, "DEL extra");
  }

  private static void alter(ServerProcess head, String write) throws IOException {
    try (RespClient client = site.connect(head.port)) {
      client.call("CONFIG", "SET", "replica-read-only", "no");
      client.call(write.split(" "));
      client.call("CONFIG", "SET", "replica-read-only", "yes");
    }
  }

  private static boolean scriptExists(ServerProcess proxy, String digest) throws IOException {
    return RespClient.text(RespClient.elements(site.call(proxy, "SCRIPT EXISTS " + digest)).get(0))
        .equals("1");
  }

  private static Path fileOf(Operator operator) {
    return Standalone.conf(operator.source().home(0));
  }

  private static void restartSource(Operator operator, String configuration) throws Exception {
    ServerProcess server = operator.source().master();
    server.kill();
    Files.writeString(fileOf(operator), configuration + "\n");
    operator.source().startNodes();
    String id = site.info(server, "run_id");
    Waits.until(
        "the link has surveyed it", () -> operator.group().status("source-run-id").equals(id));
  }
}
