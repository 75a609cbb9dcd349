package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start and stop hooks, with Redis servers and three supervisors. */
@NeedsRedis
final class HookTest {

  @TempDir private Path directory;

  private SupervisedGroup start() throws Exception {
    return SupervisedGroup.start(
        directory,
        Optional.of(ServerBinary.REDIS),
        List.of("save 3600 1"),
        3,
        List.of("sentinel write-safety m guarded"),
        List.of());
  }

  private static CliResult hook(SupervisedGroup group, String kind, Daemon node, String timeout) {
    return hook(
        group, kind, node.address(), "--config", node.file.toString(), "--timeout", timeout);
  }

  private static CliResult hook(SupervisedGroup group, String kind, String node, String... more) {
    List<String> words = new ArrayList<>(List.of("hook", kind, "m", "--node", node));
    group.supervisors.forEach(supervisor -> words.addAll(List.of("-h", supervisor.address())));
    words.addAll(List.of(more));
    return CliResult.of(words.toArray(String[]::new));
  }

  @Test
  void onlyOneOfTwoReplicasMayStopAndWithoutAMajorityNoNodeWaits() throws Exception {
    try (SupervisedGroup group = start()) {
      CliResult mistyped = hook(group, "stop", "127.0.0.1:1");
      assertThat(mistyped.status()).isEqualTo(1);
      assertThat(mistyped.err()).contains("127.0.0.1:1 is no node of m");

      assertThat(hook(group, "stop", group.servers.get(1), "2m").status()).isZero();
      CliResult second = hook(group, "stop", group.servers.get(2), "0");
      assertThat(second.status()).isEqualTo(5);
      assertThat(second.err()).contains("another node is stopping");

      group.supervisors.subList(1, 3).forEach(Daemon::stop);
      CliResult last = hook(group, "stop", group.servers.get(0), "2m");
      assertThat(last.status()).isEqualTo(5);
      assertThat(last.err()).contains("no majority").doesNotContain("waiting:");
    }
  }

  @Test
  void prestopOnlyWarnsIfWritesNeedEveryReplica() throws Exception {
    try (SupervisedGroup group = start()) {
      Daemon supervisor = group.supervisors.get(0);
      supervisor.run("SENTINEL SET m min-replicas-to-write 2");

      CliResult result =
          CliResult.of("prestop", "--node", group.replica().address(), "-h", supervisor.address());

      assertThat(result.status()).isZero();
      assertThat(result.err()).contains("m has no spare replica");
    }
  }

  @Test
  void aMasterWithAnOldSnapshotDoesNotEraseReplicasThatHaveSavedLater() throws Exception {
    try (SupervisedGroup group = start()) {
      Daemon former = group.master();
      former.run("SET early 1", "SAVE", "SET late 1");
      group.awaitReplication();
      List<Daemon> replicas = group.servers.subList(1, 3);
      for (Daemon replica : replicas) {
        replica.run("SAVE");
      }
      group.supervisors.forEach(Daemon::stop);
      group.servers.forEach(Daemon::stop);
      for (Daemon supervisor : group.supervisors) {
        supervisor.start();
        supervisor.run("SENTINEL DEBUG tilt-period 1 tilt-trigger 60000");
      }
      for (Daemon replica : replicas) {
        replica.start();
      }

      CliResult role = hook(group, "start", former, "2m");

      assertThat(role.out()).as(role.err()).startsWith("replicaof 127.0.0.1 ");
      until(() -> !group.master().equals(former));
      former.start();
      assertThat(former.info()).as("the role is saved").containsEntry("role", "slave");
      assertThat(group.master().run("GET late")).isEqualTo("1");
    }
  }

  /** The supervisors have no record of a standby, as after they have all lost their state. */
  @Test
  void aHeadKeepsItsLinkWithOnlyTheRightsOfTheUserNode() throws Exception {
    try (SupervisedGroup group = start()) {
      Daemon head = group.master();
      int link = FreePorts.next();
      head.run("SAVE");
      for (Daemon supervisor : group.supervisors) {
        supervisor.run(
            "SENTINEL SET m standby-link 127.0.0.1:" + link,
            "ACL SETUSER default -@all " + StandardUser.NODE.rulesOnSupervisors());
      }
      for (Daemon replica : group.servers.subList(1, 3)) {
        replica.run("CONFIG SET replica-priority 0");
      }
      Files.writeString(head.file, "replicaof 127.0.0.1 " + link + "\n", APPEND);

      CliResult role = hook(group, "start", head, "2m");

      assertThat(role.out()).as(role.err()).isEqualTo("replicaof 127.0.0.1 " + link + "\n");
    }
  }

  /** The reply's own timeout would end the hook too, but later and with "Read timed out". */
  @Test
  void aSupervisorThatVanishesDuringTheQuestionIsNotAwaited() throws Exception {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String line = "hook stop m --node 127.0.0.1:6379 -p " + listener.getLocalPort();
      CompletableFuture<CliResult> hook =
          CompletableFuture.supplyAsync(() -> CliResult.of(line.split(" ")));
      try (Socket first = listener.accept()) {
        first.getOutputStream().write("*0\r\n+id\r\n".getBytes(UTF_8));
        try (Socket question = listener.accept()) {
          assertThat(question.getInputStream().read()).isEqualTo('*');
          stopListening(listener);

          assertThat(hook.get().status()).isEqualTo(4);
          assertThat(hook.get().err()).contains("Connection refused");
        }
      }
    }
  }

  private static void stopListening(ServerSocket listener) throws IOException {
    listener.close();
  }

  /** As after "sentinel migrate --back" on the other machines. */
  @Test
  void underRedisSentinelAServerStartsInItsSavedRole() throws Exception {
    int port = FreePorts.next();
    Path sentinel =
        Files.writeString(
            directory.resolve("sentinel.conf"),
            "bind 127.0.0.1\nport %s\nsentinel monitor m 127.0.0.1 %s 1\n"
                .formatted(port, FreePorts.next()));
    Path server =
        Files.writeString(
            directory.resolve("redis.conf"), "dir " + directory + "\nslaveof 10.0.0.1 6379\n");
    List<String> command = List.of("redis-server", sentinel.toString(), "--sentinel");
    try (ChildProcess process = ChildProcess.listening(command, port, directory.resolve("log"))) {
      String line = "hook start m --node 127.0.0.1:6379 -p %s --config %s".formatted(port, server);

      assertThat(CliResult.of(line.split(" ")).out())
          .as(process.output())
          .isEqualTo("replicaof 10.0.0.1 6379\n");
    }
  }
}
