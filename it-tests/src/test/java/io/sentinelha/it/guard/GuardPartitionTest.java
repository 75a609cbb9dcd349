package io.sentinelha.it.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.NamespaceNetwork.Host;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.PinnedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * A partition separates the guarded master, a client and one supervisor from two replicas and two
 * supervisors.
 */
class GuardPartitionTest {

  private static final int SERVER_PORT = 6379; // Every host has all ports for itself.
  private static final int SUPERVISOR_PORT = 26379;
  private static final int WAIT_MILLIS = 90_000;
  private static final long SECOND_NANOS = 1_000_000_000;

  /**
   * A server counts lag in whole seconds and checks it once a second, so it may acknowledge writes
   * for two seconds beyond the window. The third second allows for a loaded machine.
   */
  private static final long LONGEST_NANOS = (WriteGuardFixture.LAG_SECONDS + 2 + 1) * SECOND_NANOS;

  @TempDir Path directory;

  private final List<ServerProcess> processes = new ArrayList<>();
  private final List<Host> hosts = new ArrayList<>();
  private final NamespaceNetwork network = new NamespaceNetwork();

  @BeforeEach
  void connect() throws Exception {
    network.open();
    for (int i = 0; i < 3; i++) {
      hosts.add(network.addHost());
    }
    for (int i = 0; i < 3; i++) {
      processes.add(startServer(i));
    }
    for (int i = 0; i < 3; i++) {
      processes.add(startSupervisor(i));
    }
  }

  @AfterEach
  void disconnect() throws Exception {
    for (ServerProcess process : processes) {
      process.kill();
    }
    network.remove();
  }

  @Test
  void isolatedMasterRefusesWritesWhileTheMajorityFailsOver(TestReporter reporter)
      throws Exception {
    Host cut = hosts.get(0);
    Await.until("the supervisors have discovered all nodes", WAIT_MILLIS, this::isComplete);
    try (PinnedWriter writer = new PinnedWriter(cut.outside(), SERVER_PORT)) {
      Await.until("the client writes", WAIT_MILLIS, () -> writer.acknowledged().size() > 500);

      network.partition(cut);
      long since = System.nanoTime();
      Await.until(
          "writes are refused", WAIT_MILLIS, () -> writer.firstRefusedAfter(since).isPresent());
      long refused = writer.firstRefusedAfter(since).orElseThrow().nanos() - since;
      assertThat(refused).isLessThan(LONGEST_NANOS);
      Await.until("the others have a new master", WAIT_MILLIS, () -> newMaster() >= 0);
      long promoted = System.nanoTime() - since;
      int next = newMaster();
      Await.until("the new master takes writes", WAIT_MILLIS, () -> takesWrites(next));
      List<PinnedWriter.Write> acknowledged = writer.acknowledged();
      assertThat(acknowledged.get(acknowledged.size() - 1).nanos() - since)
          .as("no write is acknowledged again during the partition")
          .isLessThanOrEqualTo(refused);
      assertThat(masterNamedBy(0)).as("the supervisor without a majority").isEqualTo(0);

      try (RespClient client = server(next)) {
        assertThat(WriteGuardFixture.has(client)).as("the new master is guarded").isTrue();
      }
      List<PinnedWriter.Write> lost = writer.missingOn(hosts.get(next).outside(), SERVER_PORT);
      reporter.publishEntry(
          "writes refused after %d ms, promotion known after %d ms, lost %d of %d"
              .formatted(
                  refused / 1_000_000,
                  promoted / 1_000_000,
                  lost.size(),
                  writer.acknowledged().size()));
      assertThat(lost)
          .as("only what was acknowledged around and after the start of the partition can be lost")
          .allMatch(write -> write.nanos() > since - SECOND_NANOS);

      network.heal(cut);
      Await.until(
          "the former master follows the new one",
          WAIT_MILLIS,
          () -> hosts.get(next).inside().equals(followedBy(0)));
      Await.until("its supervisor agrees", WAIT_MILLIS, () -> masterNamedBy(0) == next);
    }
  }

  private boolean isComplete() throws IOException {
    for (int i = 0; i < 3; i++) {
      try (RespClient client = supervisor(i)) {
        Map<String, String> seen =
            RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME));
        boolean complete =
            "master".equals(seen.get("flags"))
                && "2".equals(seen.get("num-slaves"))
                && "2".equals(seen.get("num-other-sentinels"));
        Map<String, String> self = RespClient.info(client.call("INFO", "sentinel"));
        if (!complete || !"0".equals(self.get("sentinel_tilt"))) {
          return false;
        }
      }
    }
    try (RespClient client = server(0)) {
      Map<String, String> info = RespClient.info(client.call("INFO", "replication"));
      return WriteGuardFixture.has(client) && "2".equals(info.get("min_slaves_good_slaves"));
    }
  }

  /** The index of the new master according to both majority supervisors; -1 until they agree. */
  private int newMaster() throws IOException {
    int named = masterNamedBy(1);
    return named > 0 && named == masterNamedBy(2) ? named : -1;
  }

  private int masterNamedBy(int index) throws IOException {
    try (RespClient client = supervisor(index)) {
      List<RespValue> reply =
          RespClient.elements(
              client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ProcessGroup.NAME));
      String address = RespClient.text(reply.get(0));
      return hosts.stream().map(Host::inside).toList().indexOf(address);
    }
  }

  private boolean takesWrites(int index) throws IOException {
    try (RespClient client = server(index)) {
      return RespClient.text(client.call("SET", "after", "the cut")).equals("OK");
    }
  }

  private String followedBy(int index) throws IOException {
    try (RespClient client = server(index)) {
      Map<String, String> info = RespClient.info(client.call("INFO", "replication"));
      boolean linked = "up".equals(info.get("master_link_status"));
      return linked ? info.getOrDefault("master_host", "") : "";
    }
  }

  private RespClient server(int index) throws IOException {
    return new RespClient(hosts.get(index).outside(), SERVER_PORT, 2_000);
  }

  private RespClient supervisor(int index) throws IOException {
    return new RespClient(hosts.get(index).outside(), SUPERVISOR_PORT, 2_000);
  }

  private ServerProcess startServer(int index) throws IOException {
    Path home = Files.createDirectories(directory.resolve("server" + index));
    List<String> lines =
        new ArrayList<>(
            List.of(
                "port " + SERVER_PORT,
                "dir " + home,
                "protected-mode no",
                "save \"\"",
                "repl-diskless-sync-delay 0"));
    if (index > 0) {
      lines.add("replicaof " + hosts.get(0).inside() + " " + SERVER_PORT);
    }
    Path conf = Files.write(home.resolve("server.conf"), lines);
    List<String> command = List.of("redis-server", conf.toString());
    return network.start(hosts.get(index), command, home, "server", SERVER_PORT);
  }

  private ServerProcess startSupervisor(int index) throws IOException {
    Path home = Files.createDirectories(directory.resolve("supervisor" + index));
    String monitor = " " + hosts.get(0).inside() + " " + SERVER_PORT + " 2";
    List<String> lines =
        new ArrayList<>(
            List.of(
                "port " + SUPERVISOR_PORT,
                "dir " + home,
                "sentinel monitor " + ProcessGroup.NAME + monitor,
                "sentinel down-after-milliseconds "
                    + ProcessGroup.NAME
                    + " "
                    + WriteGuardFixture.DOWN_AFTER_MILLIS,
                "sentinel failover-timeout "
                    + ProcessGroup.NAME
                    + " "
                    + WriteGuardFixture.FAILOVER_TIMEOUT_MILLIS));
    lines.addAll(WriteGuardFixture.lines());
    Path conf = Files.write(home.resolve("sentinel.conf"), lines);
    List<String> command = List.of(WriteGuardFixture.program(), conf.toString());
    return network.start(hosts.get(index), command, home, "supervisor", SUPERVISOR_PORT);
  }
}
