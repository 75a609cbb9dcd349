package io.sentinelha.it.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the Helm chart's scripts with real servers and supervisors. */
@SharesCores
final class ChartScriptsTest {

  private static final String VALUES =
      """
      auth:
        existingUsersSecret: services
        users: [{name: orders, rules: "~orders:* +@all -@admin", existingSecret: orders}]
      sentinel: {masterService: {enabled: false}}
      """;
  private static final String PASSWORD = "a\"b\\c&${POD}";
  private static final String HELLO_SECRET = "0123456789abcdef";

  @TempDir private Path directory;
  private final NamespaceNetwork network = new NamespaceNetwork();
  private final List<ChartPod> servers = new ArrayList<>();
  private final List<ChartPod> supervisors = new ArrayList<>();

  private void createPods() throws IOException {
    createPods(VALUES);
  }

  private void createPods(String values) throws IOException {
    network.open();
    NamespaceNetwork.Host host = network.addHost();
    Map<String, String> files = Chart.files(Chart.render(directory, "4shop", values));
    StringBuilder hosts =
        new StringBuilder(
            "127.0.0.1 localhost\n127.0.1.1 cache-redis-0.cache-headless" + ChartPod.DOMAIN + "\n");
    for (int i = 0; i < 3; i++) {
      List<String> variables = new ArrayList<>(List.of("ZONE=zone" + i));
      Stream.of("REDISCLI_AUTH", "REPLICATION_PASSWORD", "SUPERVISOR_PASSWORD", "PEER_PASSWORD")
          .forEach(name -> variables.add(name + "=" + PASSWORD + name));
      variables.add("HELLO_SECRET=" + HELLO_SECRET);
      variables.add("PASSWORD_ORDERS_1C16=" + PASSWORD);
      servers.add(
          new ChartPod(
              directory, host, "cache-redis-" + i, "127.0.1." + (i + 1), files, variables));
      supervisors.add(
          new ChartPod(
              directory, host, "cache-sentinel-" + i, "127.0.2." + (i + 1), files, variables));
    }
    pods().forEach(pod -> hosts.append(pod.address + " " + pod.name + ChartPod.DOMAIN + "\n"));
    Files.writeString(directory.resolve("hosts"), hosts);
  }

  private List<ChartPod> pods() {
    return Stream.concat(supervisors.stream(), servers.stream()).toList();
  }

  @AfterEach
  void removePods() throws IOException {
    if (!servers.isEmpty()) {
      pods().forEach(ChartPod::close);
      network.remove();
    }
  }

  private void await(String what, ThrowingRunnable check) throws IOException {
    try {
      Awaitility.await(what)
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(500))
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(check);
    } catch (ConditionTimeoutException e) {
      StringBuilder logs = new StringBuilder(what);
      for (ChartPod pod : pods()) {
        logs.append("\n" + pod.name + ":\n" + pod.log());
      }
      throw new AssertionError(logs.toString(), e);
    }
  }

  private ChartPod readyMaster() throws IOException {
    await(
        "all pods are ready",
        () -> {
          for (ChartPod pod : servers) {
            pod.script("ready.sh");
          }
        });
    for (ChartPod pod : servers) {
      if (pod.call("role").startsWith("master")) {
        return pod;
      }
    }
    throw new AssertionError("no pod is the master");
  }

  private String asOrders(ChartPod pod, String command, String key) throws IOException {
    return pod.run(
        "env",
        "REDISCLI_AUTH=" + PASSWORD,
        "redis-cli",
        "--user",
        "orders",
        "-h",
        pod.address,
        command,
        key);
  }

  @Test
  void aLosslessMasterThatLosesItsVolumeStartsWithoutARoleAndGetsTheDataBack() throws IOException {
    createPods(VALUES + "writeSafety: lossless\nserver: stock\n");
    for (ChartPod pod : pods()) {
      pod.start();
    }
    ChartPod first = readyMaster();
    assertThat(asOrders(first, "incr", "orders:count")).isEqualTo("1");
    await(
        "the replicas have the write, and all supervisors know the group",
        () -> {
          for (ChartPod pod : servers) {
            assertThat(asOrders(pod, "get", "orders:count")).isEqualTo("1");
          }
          for (ChartPod pod : supervisors) {
            assertThat(pod.call("sentinel status"))
                .contains("\"failoverPossible\":true", "\"usable\":3");
          }
        });

    first.loseVolume();
    first.start();

    ChartPod second = readyMaster();
    assertThat(second).isNotSameAs(first);
    assertThat(first.log()).contains("127.0.0.1:0");
    assertThat(first.data().resolve("group-id"))
        .hasSameTextualContentAs(second.data().resolve("group-id"))
        .content()
        .matches("1,\\w{16}\n");
    assertThat(first.data().resolve("last-master")).content().contains(second.name);
    assertThat(asOrders(first, "get", "orders:count")).isEqualTo("1");

    if (Soak.isOn()) {
      pods().forEach(ChartPod::close);
      for (ChartPod pod : pods()) {
        pod.start();
      }
      assertThat(asOrders(readyMaster(), "incr", "orders:count")).isEqualTo("2");
      restartWithoutTheMastersPod();
    }
  }

  /** Follows the advice in the log. */
  private void restartWithoutTheMastersPod() throws IOException {
    ChartPod gone = readyMaster();
    List<ChartPod> others = servers.stream().filter(pod -> pod != gone).toList();
    others.forEach(ChartPod::close);
    gone.close();
    for (ChartPod pod : others) {
      pod.start();
    }
    ChartPod chosen = others.get(0);
    await(
        "the log has advice",
        () -> assertThat(chosen.log()).contains("take-over.sh", "'sentinel failover mymaster'"));
    chosen.script("take-over.sh");
    for (ChartPod pod : others) {
      await("the server runs", () -> assertThat(pod.call("ping")).isEqualTo("PONG"));
    }
    ChartPod supervisor = supervisors.get(0);
    await(
        "the supervisor reaches the servers",
        () -> assertThat(supervisor.call("sentinel replicas mymaster")).contains("flags\nslave\n"));
    String kept = chosen.name + ChartPod.DOMAIN + ":6379";
    supervisor.run(
        "sentinel", "failover", "mymaster", "--keep", kept, "--yes", "-h", supervisor.address);
    servers.remove(gone);
    assertThat(asOrders(readyMaster(), "incr", "orders:count")).isEqualTo("3");
  }

  @Test
  void theMasterRemovesOnlyThePodsBeyondTheChartsCounts() throws IOException {
    createPods(VALUES + "writeSafety: lossless\nserver: stock\n");
    for (ChartPod pod : pods()) {
      pod.start();
    }
    ChartPod master = readyMaster();
    ChartPod asked = supervisors.get(0);
    ChartPod server = servers.get(2);
    ChartPod supervisor = supervisors.get(2);
    await("all are known", () -> assertThat(members(asked)).contains(server.name, supervisor.name));
    server.close();
    supervisor.close();
    await(
        "both are down",
        () -> {
          for (ChartPod each : supervisors.subList(0, 2)) {
            assertThat(members(each)).contains("s_down,slave", "s_down,sentinel");
          }
        });

    for (String count : List.of("4", "0")) {
      master.changeFile("pods", count);
      master.script("ready.sh");
      assertThat(members(asked)).contains(server.name, supervisor.name);
    }

    master.changeFile("pods", "2");
    master.changeFile(
        "supervisors",
        asked.name + ChartPod.DOMAIN + " " + supervisors.get(1).name + ChartPod.DOMAIN);
    await(
        "both are forgotten",
        () -> {
          master.script("ready.sh");
          assertThat(members(asked))
              .doesNotContain(server.name, supervisor.name)
              .contains(servers.get(1).name);
        });

    server.start();
    await("it has returned", () -> assertThat(members(asked)).contains(server.name));
  }

  private static String members(ChartPod supervisor) throws IOException {
    return supervisor.call("sentinel replicas mymaster")
        + supervisor.call("sentinel sentinels mymaster");
  }

  /** One story, because each step needs a group that has been through the earlier ones. */
  @Test
  void aGroupKeepsItsDataThroughAStopALostVolumeAndTheLossOfAllSupervisors() throws IOException {
    createPods();
    ChartPod first = servers.get(0);
    writeSnapshot(first);
    for (ChartPod pod : pods()) {
      pod.start();
    }
    assertThat(readyMaster()).isSameAs(first);
    assertThat(asOrders(first, "get", "other")).startsWith("NOPERM");
    assertThat(first.call("client list")).contains("user=replication", "user=supervisor");
    await(
        "the zones are known",
        () -> {
          readyMaster();
          assertThat(supervisors.get(2).call("sentinel status"))
              .contains("6379=zone0", "6379=zone1", "6379=zone2");
        });

    ChartPod asked = supervisors.get(0);
    asked.call("acl setuser hook on nopass +sentinel|start-role");
    String question = "--user hook sentinel start-role mymaster a-1.b:6379";
    assertThat(asked.call(question)).startsWith("replica");
    assertThat(asked.call(question + " volume host=a-1.b,server=guarded,state=leading"))
        .startsWith("NOPERM");

    String id = "f".repeat(40);
    first.call(
        "publish __sentinel__:hello 127.0.2.9,26379,%s,0,mymaster,127.0.1.1,6379,0".formatted(id));

    first.script("hand-over.sh");
    first.close();
    ChartPod second = servers.get(servers.get(1).call("role").startsWith("master") ? 1 : 2);
    assertThat(asOrders(second, "incr", "orders:count")).isEqualTo("2");
    first.start();
    assertThat(readyMaster()).isSameAs(second);

    assertThat(supervisors.get(0).call("sentinel sentinels mymaster")).doesNotContain(id);

    first.call("config set replica-priority 0");
    await(
        "the first pod is not eligible",
        () -> {
          for (ChartPod supervisor : supervisors) {
            assertThat(supervisor.call("sentinel replicas mymaster")).contains("slave-priority\n0");
          }
        });
    second.loseVolume();
    second.start();
    ChartPod third = readyMaster();
    assertThat(third).isNotIn(first, second);
    assertThat(asOrders(second, "get", "orders:count")).isEqualTo("2");

    servers.forEach(ChartPod::close);
    for (ChartPod supervisor : supervisors) {
      supervisor.loseVolume();
      supervisor.start();
    }
    first.start();
    third.start();
    await(
        "the pods wait for the last volume",
        () -> assertThat(first.log()).contains("waits for " + second.name + ","));
    third.script("take-over.sh");

    Path groupId = second.data().resolve("group-id");
    assertThat(groupId).hasContent("1,0");
    Files.writeString(groupId, "1,abc\n");
    second.start();
    await(
        "another group's volume is kept",
        () -> assertThat(second.log()).contains("of another installation"));
    second.loseVolume();
    second.start();
    assertThat(readyMaster()).isSameAs(third);
    assertThat(asOrders(third, "get", "orders:count")).isEqualTo("2");
  }

  /** The chart turns the append-only file on, which would make the server ignore it. */
  private static void writeSnapshot(ChartPod pod) throws IOException {
    pod.run(
        "sh",
        "-c",
        """
        cd "$DATA_DIR" && unset REDISCLI_AUTH
        redis-server --port 6390 >/dev/null &
        until redis-cli -e -p 6390 set orders:count 1; do :; done
        redis-cli -p 6390 shutdown save && wait
        """);
  }

  private void stub(String program, String script) throws IOException {
    Path stub = Files.writeString(directory.resolve(program), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(stub, PosixFilePermissions.fromString("rwx------"));
  }

  private String runWithStub(String variables, String script) throws IOException {
    return runWithStub("{}", variables, script);
  }

  private String runWithStub(String values, String variables, String script) throws IOException {
    stub("sentinel", "echo \"$@\"; cat");
    for (var file : Chart.files(Chart.render(directory, "4shop", values)).entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    return CheckedCommand.run(
        directory,
        "sh",
        "-c",
        "PATH=$PWD:$PATH CONFIG_DIR=$PWD DATA_DIR=$PWD TMPDIR=$PWD MASTER_SET=m "
            + variables
            + " bash ./"
            + script
            + " </dev/null");
  }

  private String runInSharedGroup(String script) throws IOException {
    return runWithStub(
        "sentinel: {" + Chart.EXTERNAL + "}",
        "SHARED_SUPERVISORS=yes SENTINEL_PASSWORD=theirs REDISCLI_AUTH=own MASTER_PASSWORD=own"
            + " POD=cache-redis-1 OWN_NAME=cache-redis-1.shop.svc",
        script);
  }

  @Test
  void theJoinJobPassesThePasswordOnStandardInput() throws IOException {
    assertThat(runInSharedGroup("join.sh first:6379 2"))
        .startsWith("monitor m first:6379 2 --settings - ")
        .contains("\nauth-user \"\"\nauth-pass \"own\"\nquorum 2\n", "\nwrite-safety lossless\n");
  }

  @ParameterizedTest
  @CsvSource({"shop, ready", "other, m is another group"})
  void aPodOfASharedGroupGoesByFullNames(String namespace, String outcome) throws IOException {
    stub(
        "valkey-cli",
        """
        case "$REDISCLI_AUTH $*" in
          "own "*" info") echo run_id:abc ;;
          "theirs "*" is-ready m cache-redis-1.shop.svc:6379 abc "*) echo replica 1 cache-redis-0.%s.svc 6379 ;;
          *) exit 1 ;;
        esac
        """
            .formatted(namespace));

    assertThat(runInSharedGroup("ready.sh && echo ready || :")).contains(outcome);
  }

  @Test
  void aPodOfAGroupThatHasLeftDoesNotWaitToStop() throws IOException {
    stub("valkey-cli", "echo >>questions; echo ERR No such master with that name; exit 1");

    runInSharedGroup("hand-over.sh 5 || :");
    assertThat(Files.readAllLines(directory.resolve("questions"))).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({
    "replica 3 cache-proxy 6390 link, --replicaof cache-proxy 6390 -",
    "master 3 cache-redis-1.shop.svc 6379 stopped, --min-replicas-to-write 100000"
  })
  void theMasterOfAStandbyOrAStoppedSourceStartsWithoutTakingWrites(String reply, String options)
      throws IOException {
    stub("valkey-cli", "echo " + reply);
    stub("valkey-server", "echo \"$@\"; cat");

    assertThat(runInSharedGroup("start-redis.sh")).contains(options).doesNotContain("\nreplicaof");
  }

  /** It would ignore a hello in its own name. */
  @Test
  void aLoneSupervisorIsNotSentTheRecordedMaster() throws IOException {
    stub("valkey-cli", "echo \"$@\" >>questions; echo cache-redis-0");
    Files.writeString(directory.resolve("last-master"), "2 cache-redis-2\n");

    assertThat(runWithStub("sentinel: {replicaCount: 1, quorum: 1}", "", "remind.sh || :"))
        .contains("there is only one");
    assertThat(directory.resolve("questions")).content().doesNotContain("publish");
  }

  @Test
  void theServerLoadsTheModulesOfItsImage() throws IOException {
    stub("valkey-cli", "echo master 0 cache-redis-1.shop.svc 6379");
    stub("valkey-server", "echo \"$@\"");
    Files.writeString(directory.resolve("json.so"), "code");

    assertThat(runInSharedGroup("start-redis.sh ."))
        .contains("redis.conf --aof-timestamp-enabled yes --loadmodule ./json.so -");
  }

  @ParameterizedTest
  @CsvSource({HELLO_SECRET + "\\r, true", "short, false", "'', false"})
  void aSupervisorGetsTheHelloSecretOnlyIfItCanStartWithIt(String secret, boolean isGiven)
      throws IOException {
    String variables = "HELLO_SECRET=$(printf '%s')".formatted(secret);

    String output = runWithStub(variables, "start-sentinel.sh 2>&1");

    assertThat(output.contains("sentinel hello-secret \"" + HELLO_SECRET + "\""))
        .isEqualTo(isGiven);
    assertThat(output.contains("hello-secret")).isEqualTo(isGiven);
    assertThat(output.contains("Hellos are not authenticated")).isNotEqualTo(isGiven);
  }

  @Test
  void aProxyGetsEverySupervisorAndThePasswordOnStandardInput() throws IOException {
    assertThat(runWithStub("REDISCLI_AUTH='a\"b\\c $d'", "start-proxy.sh"))
        .contains(
            "sentinel-0" + ChartPod.DOMAIN + ":26379 ", "sentinel-2" + ChartPod.DOMAIN + ":26379\n")
        .contains("sentinel-pass \"a\\\"b\\\\c $d\"", "masterauth \"a\\\"b\\\\c $d\"")
        .doesNotContain("zone");
  }

  @Test
  void aPasswordThatEndsInALineBreakIsNamedAsTheCause() {
    assertThatIOException()
        .isThrownBy(() -> runWithStub("REDISCLI_AUTH=$(printf 'hid%s\\r' den)", "start-proxy.sh"))
        .withMessageContaining("REDISCLI_AUTH contains a line break")
        .withMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({
    "restore-latest, restore m m-20260102-030000.rdb --replace",
    "restore-20260101-030000, restore m m-20260101-030000.rdb --replace",
    "cache-restore-latest, restore m m-20260102-030000.rdb --replace",
    "cache-restore-20251231-030000, restore m old-20251231-030000.rdb --replace",
    "cache-restore-manual-x, Nothing was restored",
    "list-20260101-030000, Nothing was restored",
    "restore-latest-dry-run, Nothing was restored",
    "x, Nothing was restored"
  })
  void theNameOfARestoreJobSelectsTheBackup(String job, String output) throws IOException {
    for (String name :
        List.of(
            "m-20260101-030000",
            "m-20260102-030000",
            "n-20260103-030000",
            "old-20251231-030000",
            "old-20260104-030000")) {
      Files.createFile(directory.resolve(name + ".rdb"));
    }

    assertThat(runWithStub("JOB=" + job, "restore.sh m old </dev/null || :")).startsWith(output);
  }

  @Test
  void aRecordOfAnEarlierChartIsReportedAndNeverLowered() throws IOException {
    stub(
        "valkey-cli",
        "echo \"$@\" >>questions; echo replica 0 cache-redis-2.shop.svc 6379 primary@0");
    stub("valkey-server", "");
    Path record = Files.writeString(directory.resolve("last-master"), "7 cache-redis-2.shop.svc\n");
    Files.writeString(directory.resolve("appendonly.aof"), "data");

    runInSharedGroup("start-redis.sh");

    assertThat(directory.resolve("questions"))
        .content()
        .contains("last 7 cache-redis-2", ",data=1,", ",group=0\n");
    assertThat(record).hasContent("7 cache-redis-2.shop.svc");
    assertThat(directory.resolve("last-position")).hasContent("1,primary@0,7,replica,,,,,,");
  }

  @Test
  void aReplicaStartsOnlyWhenItsMastersNameNoLongerLeadsNowhere() throws IOException {
    stub(
        "valkey-cli",
        """
        case "$*" in
          *ping) [ -e tried ] || { touch tried; exit 124; }; touch reached ;;
          *) echo replica 1 cache-redis-2.shop.svc 6379 ;;
        esac
        """);
    stub("valkey-server", "ls");

    assertThat(runInSharedGroup("start-redis.sh")).contains("reached");
  }

  @Test
  void aServerStartsWithoutARoleIfOnlySomeSupervisorsSpareIt() throws IOException {
    stub(
        "valkey-cli",
        """
        echo >>questions
        case $(wc -l <questions) in
          1) echo replica 1 127.0.0.1 0 unassigned ;;
          2) echo replica 1 cache-redis-2.shop.svc 6379 ;;
          *) exit 1 ;;
        esac
        """);
    stub("valkey-server", "echo \"$@\"");

    assertThat(runWithStub("", "start-redis.sh")).contains("--replicaof 127.0.0.1 0");
  }

  @Test
  void theHookOfAnUninstallSucceedsWithoutTheSupervisors() throws IOException {
    assertThat(runInSharedGroup("leave.sh false")).contains("sentinel remove m");
  }

  @ParameterizedTest
  @CsvSource({
    "'', appendonly.aof, 0, false",
    "'', appendonlydir/appendonly.aof.1.base.aof, 0, false",
    "'', appendonlydir/appendonly.aof.1.base.rdb, 89, false",
    "'', appendonlydir.bak/appendonly.aof.1.incr.aof, 200, false",
    "appendonly no, temp-7.rdb, 200, false",
    "appendonly no\\ndbfilename cache.db, cache.db, 200, true",
    "dir /data/a\\ndir 'b c', a/b c/appendonlydir/appendonly.aof.1.incr.aof, 50, true",
    "appendfilename new.aof, appendonlydir/appendonly.aof.1.incr.aof, 50, false",
    "include more*.conf\\ndir /data/a, a/included.rdb, 200, true",
    "appenddirname 'log', log/appendonly.aof.1.incr.aof, 50, true"
  })
  void aVolumeHasDataOnlyIfTheServerWouldLoadSome(
      String lines, String name, int size, boolean hasData) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.write(directory.resolve(name), new byte[size]);
    Files.writeString(directory.resolve("more 1.conf"), "dbfilename included.rdb");

    assertThat(questionsAtStart(lines))
        .containsPattern(hasData ? "\\d volume .*,data=1," : " empty volume .*,data=0,");
  }

  @ParameterizedTest
  @CsvSource({
    "c046, snapshot ID 70",
    "c1e803, snapshot ID 1000",
    "c2a0860100, snapshot ID 100000",
    "0a35303030303030303030, snapshot ID 5000000000",
    "'', snapshot - 0"
  })
  void aSnapshotsPositionIsReported(String offset, String expected) throws IOException {
    String id = "0123456789".repeat(4);
    String position =
        "\u00fa\u0007repl-id(%s\u00fa\u000brepl-offset%s"
            .formatted(id, new String(HexFormat.of().parseHex(offset), ISO_8859_1));
    String file = "REDIS0010" + (offset.isEmpty() ? "" : position) + "\u00fe";
    Files.writeString(directory.resolve("dump.rdb"), file, ISO_8859_1);

    assertThat(questionsAtStart("appendonly no")).contains(expected.replace("ID", id) + " volume ");
  }

  /** That of BusyBox ignores a precision. */
  @Test
  void aFilesTimeIsInMillisecondsWithAnyStat() throws IOException {
    stub("stat", "f=$(echo \"$2\" | sed 's/%[.]3/%/'); shift 2; command -p stat -c \"$f\" \"$@\"");
    Path file = Files.writeString(directory.resolve("appendonly.aof"), "data");
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_700_000_000_089L));

    assertThat(questionsAtStart("")).contains(",written=1700000000089,");
  }

  private String questionsAtStart(String lines) throws IOException {
    stub("valkey-cli", "echo \"$@\" >>questions; echo master 0 cache-redis-0 6379");
    stub("valkey-server", "");
    runWithStub("commonConfiguration: \"" + lines + "\"", "", "start-redis.sh");
    return Files.readString(directory.resolve("questions"));
  }

  @Test
  void aNoteIsExactOnlyUntilTheFilesChange() throws IOException {
    stub(
        "valkey-cli",
        """
        case "$*" in
          *info) printf '%s\\n' run_id:a role:master connected_slaves:1 loading:0 master_replid:b ;;
          *) echo "$@" >question; echo master 0 cache-redis-0 6379 ;;
        esac
        """);
    stub("valkey-server", "");
    Files.createFile(directory.resolve("last-master"));
    Files.writeString(directory.resolve("appendonly.aof"), "data");
    stub(
        "story",
        """
        bash ./hand-over.sh; bash ./start-redis.sh; mv question unchanged
        bash ./ready.sh; echo more >>appendonly.aof; bash ./start-redis.sh
        """);

    runWithStub("", "story");

    assertThat(directory.resolve("unchanged")).content().contains("exact=1", "stopped=1");
    assertThat(directory.resolve("question")).content().doesNotContain("exact=1", "stopped=1");
  }
}
