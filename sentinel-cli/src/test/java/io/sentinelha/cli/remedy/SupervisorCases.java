package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.ANNOUNCE;
import static io.sentinelha.core.status.FindingCode.CLIENTS_REFUSED;
import static io.sentinelha.core.status.FindingCode.CLUSTER_NO_MAJORITY;
import static io.sentinelha.core.status.FindingCode.CONFIG;
import static io.sentinelha.core.status.FindingCode.CONFIG_OUTDATED;
import static io.sentinelha.core.status.FindingCode.DISAGREEMENT;
import static io.sentinelha.core.status.FindingCode.DISCOVERY;
import static io.sentinelha.core.status.FindingCode.DISK;
import static io.sentinelha.core.status.FindingCode.FEW_SUPERVISORS;
import static io.sentinelha.core.status.FindingCode.GROUP_UNKNOWN;
import static io.sentinelha.core.status.FindingCode.HELLO_IGNORED;
import static io.sentinelha.core.status.FindingCode.HELLO_REJECTED;
import static io.sentinelha.core.status.FindingCode.HELLO_SECRET_PUBLIC;
import static io.sentinelha.core.status.FindingCode.HELLO_UNAUTHENTICATED;
import static io.sentinelha.core.status.FindingCode.LINE_UNDECIDED;
import static io.sentinelha.core.status.FindingCode.MEMBER_DOWN;
import static io.sentinelha.core.status.FindingCode.MIXED_SUPERVISORS;
import static io.sentinelha.core.status.FindingCode.NEAR_MAX_CLIENTS;
import static io.sentinelha.core.status.FindingCode.NOT_ASKED;
import static io.sentinelha.core.status.FindingCode.NO_CLUSTER;
import static io.sentinelha.core.status.FindingCode.NO_MAJORITY;
import static io.sentinelha.core.status.FindingCode.NO_QUORUM;
import static io.sentinelha.core.status.FindingCode.NO_REPLICA;
import static io.sentinelha.core.status.FindingCode.OPEN_FILES;
import static io.sentinelha.core.status.FindingCode.QUORUM_HIGH;
import static io.sentinelha.core.status.FindingCode.QUORUM_LOW;
import static io.sentinelha.core.status.FindingCode.SAME_ID;
import static io.sentinelha.core.status.FindingCode.SETTINGS_DIFFER;
import static io.sentinelha.core.status.FindingCode.SUPERVISOR_ABSTAINS;
import static io.sentinelha.core.status.FindingCode.SUPERVISOR_DOWN;
import static io.sentinelha.core.status.FindingCode.TILT;
import static io.sentinelha.core.status.FindingCode.TILTED;
import static io.sentinelha.core.status.FindingCode.UNSAVED;
import static io.sentinelha.core.status.FindingCode.ZONE_MAJORITY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.Daemon;
import io.sentinelha.group.Ports;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Faults of the supervisors, their files and their cluster. */
final class SupervisorCases {

  private SupervisorCases() {}

  private static final String SECRET = "a-secret-that-all-the-supervisors-share";

  @Ends(
      value = {FEW_SUPERVISORS, QUORUM_LOW, QUORUM_HIGH, NO_QUORUM, SETTINGS_DIFFER},
      slow = true)
  static void quorum(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group
        .see(FEW_SUPERVISORS)
        .follow(
            "run three",
            () -> {
              group.newSupervisor().start();
              group.newSupervisor().start();
            });
    group.awaitDiscovery();
    group.see(QUORUM_LOW).paste();
    group.set("quorum 3");
    group.see(QUORUM_HIGH).paste();
    group.set("quorum 5");
    group.see(NO_QUORUM).paste();
    group.supervisor(1).call("SENTINEL", "SET", group.name, "quorum", "3");
    group.see(SETTINGS_DIFFER).fillIn("VALUE", "2");
  }

  @Ends(
      value = {NO_MAJORITY, SUPERVISOR_DOWN},
      slow = true)
  static void deadSupervisors(RemedyGroup group) throws Exception {
    group.start(2, 3);
    group.pause();
    group.set("down-after-milliseconds 5000");
    group.supervisor(1).stop();
    group.supervisor(2).stop();
    group
        .see(NO_MAJORITY)
        .leaving(SUPERVISOR_DOWN)
        .follow("start or repair", group.supervisor(1)::start);
    group.see(SUPERVISOR_DOWN, group.supervisor(2).address() + " is down").paste();
  }

  @Ends(
      value = {UNSAVED, SUPERVISOR_ABSTAINS, NOT_ASKED},
      slow = true)
  static void supervisorWithoutADisk(RemedyGroup group) throws Exception {
    group.start(2, 3);
    Daemon peer = group.supervisor(1);
    Shown.Action repair = breakDisk(peer);
    group.see(UNSAVED).follow("fix the file permissions", repair);

    // Its peers' finding is shown only if it does not give its own.
    peer.send("ACL SETUSER default -sentinel|status");
    repair = breakDisk(peer);
    group.see(SUPERVISOR_ABSTAINS).follow("see its log", repair);
    group
        .see(NOT_ASKED)
        .follow("the same password and permissions", () -> peer.send("ACL SETUSER default +@all"));
  }

  /** Moves the directory away, because file permissions do not stop root. Returns the repair. */
  private static Shown.Action breakDisk(Daemon supervisor) throws Exception {
    Path away = Files.move(supervisor.home, supervisor.home.resolveSibling("away"));
    try (RespClient client = supervisor.connect()) {
      client.call("SENTINEL", "FLUSHCONFIG");
    }
    return () -> Files.move(away, supervisor.home);
  }

  @Ends(
      value = {MIXED_SUPERVISORS, ZONE_MAJORITY},
      slow = true)
  static void unevenSupervisors(RemedyGroup group) throws Exception {
    group.supervisorLines.add("sentinel zone a");
    group.start(2, 3);
    group.supervisor(1).program = Daemon.supervisor("0.9");
    group.supervisor(1).start();
    group.supervisor(1).program = Daemon.SUPERVISOR;
    group.see(MIXED_SUPERVISORS).follow("finish the upgrade", group.supervisor(1)::start);
    group
        .see(ZONE_MAJORITY)
        .follow(
            "three zones",
            () -> {
              group.supervisor(1).restartWith("sentinel zone", "b");
              group.supervisor(2).restartWith("sentinel zone", "c");
            });
  }

  @Ends(
      value = {SAME_ID, ANNOUNCE, CONFIG},
      slow = true)
  static void mistakesInTheFile(RemedyGroup group) throws Exception {
    group.start(2, 1);
    Daemon first = group.supervisor(0);
    first.restartWith("sentinel announce-port", "" + Ports.free(1).get(0));
    group
        .see(ANNOUNCE)
        .follow(
            "announce-port", () -> first.restartWith("sentinel announce-port", "" + first.port));
    first.restartWith("sentinel sentinel-pass", "“quoted”");
    group
        .see(CONFIG, "sentinel-pass")
        .follow(
            "change the file, and restart",
            () -> {
              first.stop();
              first.without("sentinel sentinel-pass").start();
            });
    Daemon copy =
        group.newSupervisor().with("sentinel myid " + first.call("SENTINEL", "MYID")).start();
    group
        .see(SAME_ID)
        .follow(
            "delete 'sentinel myid' in one",
            () -> {
              copy.stop();
              copy.without("sentinel myid").start();
              first.start();
              group.awaitDiscovery();
            });
  }

  @Ends(SAME_ID)
  static void copiedStateDirectory(RemedyGroup group) throws Exception {
    group.start(2, 0);
    Daemon first = group.newSupervisor();
    Daemon copy = group.newSupervisor();
    first.program = Daemon.supervisor("1.0", true);
    copy.program = first.program;
    first.start();
    Files.createDirectories(copy.stateDirectory());
    Files.copy(stateFile(first), stateFile(copy));
    copy.start();
    group
        .see(SAME_ID)
        .follow(
            "if the --state-dir is a copy, stop that supervisor and empty it",
            () -> {
              copy.stop();
              try (Stream<Path> files = Files.list(copy.stateDirectory())) {
                for (Path file : files.toList()) {
                  Files.delete(file);
                }
              }
              copy.start();
              first.start();
              group.awaitDiscovery();
            });
  }

  private static Path stateFile(Daemon supervisor) {
    return supervisor.stateDirectory().resolve(supervisor.file.getFileName() + ".state.json");
  }

  @Ends(CONFIG_OUTDATED)
  static void outdatedFile(RemedyGroup group) throws Exception {
    group.start(2, 0);
    group.newSupervisor().program = Daemon.supervisor("1.0", true);
    group.supervisor(0).start();
    group.set("down-after-milliseconds 654321");
    Shown outdated = group.see(CONFIG_OUTDATED);
    outdated.type(outdated.command("")).follow("restart", group.supervisor(0)::start);
    assertThat(group.supervisor(0).file).content(UTF_8).contains("654321");
  }

  @Ends(
      value = {HELLO_UNAUTHENTICATED, HELLO_REJECTED},
      slow = true)
  static void helloSecrets(RemedyGroup group) throws Exception {
    group.start(2, 2);
    group
        .see(HELLO_UNAUTHENTICATED)
        .step(
            "'sentinel hello-auth optional'",
            () -> {
              for (Daemon supervisor : group.supervisors) {
                supervisor.stop();
                supervisor
                    .with("sentinel hello-secret " + SECRET, "sentinel hello-auth optional")
                    .start();
              }
            })
        .follow(
            "without the second line",
            () -> {
              for (Daemon supervisor : group.supervisors) {
                supervisor.stop();
                supervisor.without("sentinel hello-auth").start();
              }
            });
    group.supervisor(1).restartWith("sentinel hello-secret", "not-" + SECRET);
    group
        .see(HELLO_REJECTED)
        .follow(
            "the same 'sentinel hello-secret'",
            () -> group.supervisor(1).restartWith("sentinel hello-secret", SECRET));
  }

  @Ends(value = HELLO_SECRET_PUBLIC, slow = true)
  static void placeholderAsHelloSecret(RemedyGroup group) throws Exception {
    String old = "RANDOM_HELLO_SECRET";
    group.start(2, 2);
    restartWithHelloSecrets(group, old);
    group
        .see(HELLO_SECRET_PUBLIC)
        .step("hello-secret OLD NEW'", () -> restartWithHelloSecrets(group, old + " " + SECRET))
        .step("'NEW OLD'", () -> restartWithHelloSecrets(group, SECRET + " " + old))
        .follow("only 'NEW'", () -> restartWithHelloSecrets(group, SECRET));
  }

  private static void restartWithHelloSecrets(RemedyGroup group, String secrets) throws Exception {
    for (Daemon supervisor : group.supervisors) {
      supervisor.restartWith("sentinel hello-secret", secrets);
    }
  }

  @Ends(value = DISAGREEMENT, slow = true)
  static void differentMonitorLines(RemedyGroup group) throws Exception {
    group.start(2, 2);
    Daemon wrong = group.newSupervisor();
    monitor(wrong, group.server(1));
    group
        .see(DISAGREEMENT)
        .follow("name it in 'sentinel monitor'", () -> monitor(wrong, group.server(0)));
    group.awaitHealthy();
  }

  @Ends(LINE_UNDECIDED)
  static void lineWithANameThatDoesNotResolve(RemedyGroup group) throws Exception {
    group.start(2, 0);
    group.newSupervisor().program = Daemon.supervisor("1.0", true);
    Daemon supervisor = group.supervisor(0).start();
    group.awaitDiscovery();
    supervisor.call("SENTINEL", "FLUSHCONFIG");
    String correct = Files.readString(supervisor.file);
    restartWith(
        supervisor, correct.replaceFirst("(sentinel monitor \\S+) \\S+", "$1 redis.invalid"));

    Shown undecided = group.see(LINE_UNDECIDED, "redis.invalid");
    assertThat(supervisor.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", group.name))
        .doesNotContain(Integer.toString(group.server(0).port));
    undecided.follow("correct it and restart", () -> restartWith(supervisor, correct));
  }

  private static void restartWith(Daemon supervisor, String file) throws Exception {
    supervisor.stop();
    Files.writeString(supervisor.file, file);
    supervisor.start();
  }

  private static void monitor(Daemon supervisor, Daemon master) throws Exception {
    restartWith(
        supervisor,
        Files.readString(supervisor.file)
            .replaceFirst("(sentinel monitor \\S+ \\S+) \\d+", "$1 " + master.port));
  }

  @Ends(value = HELLO_IGNORED, slow = true)
  static void hellosOfAnotherGroup(RemedyGroup group) throws Exception {
    group.start(2, 1);
    String hello =
        "127.0.0.1,%d,%s,1,%s,127.0.0.1,%d,1"
            .formatted(
                Ports.free(1).get(0),
                "a".repeat(40),
                group.name,
                group.newLoneServer().start().port);
    String copy =
        "redis-cli -p %d -a %s -r -1 -i 0.5 -x PUBLISH __sentinel__:hello"
            .formatted(group.server(0).port, RemedyGroup.PASSWORD);
    Path message = Files.writeString(group.directory.resolve("hello"), hello);
    try (ChildProcess copier =
        ChildProcess.start(group.directory, List.of(copy.split(" ")), message.toFile())) {
      group
          .see(HELLO_IGNORED)
          .step("stop what copies the channel", copier::close)
          .follow("wait 5 min", () -> group.awaitSlowly(HELLO_IGNORED, false));
    }
  }

  @Ends(
      value = {TILT, TILTED},
      slow = true)
  static void starvedSupervisor(RemedyGroup group) throws Exception {
    group.start(2, 1);
    // Every pause of the engine now counts as a stall.
    group.supervisor(0).send("SENTINEL DEBUG tilt-trigger 1 tilt-period 3000");
    group
        .see(TILT)
        .follow(
            "enough CPU time", () -> group.supervisor(0).send("SENTINEL DEBUG tilt-trigger 60000"));
    group.see(TILTED).follow("restart", group.supervisor(0)::start);
  }

  @Ends(value = OPEN_FILES, slow = true)
  static void fewFiles(RemedyGroup group) throws Exception {
    group.supervisorLines.add("maxclients 500");
    group.start(2, 0);
    Daemon supervisor = group.newSupervisor();
    startWithFiles(supervisor, 400);
    group.see(OPEN_FILES).follow("raise ulimit -n", () -> startWithFiles(supervisor, 2_048));
  }

  private static void startWithFiles(Daemon supervisor, int limit) throws Exception {
    List<String> command = new ArrayList<>(List.of("prlimit", "--nofile=" + limit));
    command.addAll(
        ChildProcess.javaCommand(
            List.of("-XX:TieredStopAtLevel=1"), Class.forName("io.sentinelha.cli.Main")));
    supervisor.program = daemon -> daemon.fork(command);
    supervisor.start();
  }

  /** Needs the right to mount a tmpfs. */
  @Ends(value = DISK, slow = true)
  static void littleSpace(RemedyGroup group) throws Exception {
    group.start(2, 0);
    Daemon supervisor = group.newSupervisor();
    supervisor.program = Daemon.supervisor("1.0", true);
    Shell.run("mkdir 'its state'; mount -t tmpfs -o size=40m tmpfs 'its state'", supervisor.home);
    try {
      Path filler = Files.write(supervisor.home.resolve("its state/filler"), new byte[10 << 20]);
      supervisor.start();
      group.see(DISK).follow("free disk space", () -> Files.delete(filler));
    } finally {
      supervisor.stop();
      Shell.run("umount 'its state'", supervisor.home);
    }
  }

  @Ends(
      value = {NO_CLUSTER, CLUSTER_NO_MAJORITY, MEMBER_DOWN, DISCOVERY},
      slow = true)
  static void cluster(RemedyGroup group) throws Exception {
    List<String> names =
        Ports.free(3).stream().map(port -> "s" + port + "@127.0.0.1:" + port).toList();
    for (String name : names) {
      group.supervisors.add(
          group
              .newDaemon(Daemon.SUPERVISOR)
              .with(
                  "node.name " + name,
                  "cluster.secret " + SECRET,
                  "cluster.retry 500ms",
                  "cluster.bootstrap-expect 3",
                  "cluster.discovery static",
                  "cluster.static.seeds " + String.join(",", names)));
    }
    group.supervisor(0).start();
    group
        .see(NO_CLUSTER, "fix that error")
        .follow(
            "fix that error",
            () -> {
              group.supervisor(1).start();
              group.supervisor(2).start();
            });
    group.supervisor(0).stop();
    group
        .supervisor(0)
        .with("cluster.etcd.server http://" + group.newLoneServer().address())
        .restartWith("cluster.discovery", "etcd");
    group
        .see(DISCOVERY)
        .follow(
            "cluster.* settings",
            () -> group.supervisor(0).restartWith("cluster.discovery", "static"));
    group.supervisor(1).stop();
    group.supervisor(2).stop();
    group
        .see(CLUSTER_NO_MAJORITY)
        .leaving(MEMBER_DOWN)
        .follow("start the members", group.supervisor(1)::start);
    group.see(MEMBER_DOWN, names.get(2)).paste();
  }

  @Ends(value = GROUP_UNKNOWN, slow = true)
  static void forgottenGroup(RemedyGroup group) throws Exception {
    group.start(2, 1);
    Daemon master = group.newLoneServer().without("requirepass").start();
    try (RespClient hook = group.supervisor(0).connect()) {
      RemedyGroup.eventually(() -> {
        hook.call("SENTINEL", "START-ROLE", "forgotten", master.address());
        assertThat(group.doctor("--json").out()).contains(GROUP_UNKNOWN.wireName());
      });
    }
    String monitor = "SENTINEL MONITOR forgotten 127.0.0.1 " + master.port + " 1";
    group
        .see(GROUP_UNKNOWN)
        .leaving(NO_REPLICA)
        .follow("add each group again", () -> group.supervisor(0).send(monitor));
  }

  @Ends({NEAR_MAX_CLIENTS, CLIENTS_REFUSED})
  static void leakedConnections(RemedyGroup group) throws Exception {
    group.supervisorLines.add("maxclients 100");
    group.start(2, 2);
    List<RespClient> leaked = new ArrayList<>();
    Shown.Action close =
        () -> {
          for (RespClient client : leaked) {
            client.close();
          }
          leaked.clear();
        };
    while (leaked.size() < 92) {
      leaked.add(group.supervisor(1).connect());
    }
    Shown near = group.see(NEAR_MAX_CLIENTS);
    assertThat(group.attempt("status").out()).contains("maxclients is 100");
    group.run("status");
    near.follow("close the connections", close);

    while (leaked.size() < 100) {
      leaked.add(group.supervisor(1).connect());
    }
    group.see(CLIENTS_REFUSED).follow("close the connections", close);
  }
}
