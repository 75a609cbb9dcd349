package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.it.proxy.Switchovers;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Libraries with default settings and no Sentinel support, behind the proxy of a guarded group. The
 * test prints each one's longest gap between writes. {@code -Dproxy.switchovers} sets their number.
 */
final class ProxiedLibrariesTest {

  private static final int SWITCHOVERS = Integer.getInteger("proxy.switchovers", 2);
  private static final int DOWN_AFTER_MILLIS = 3_000;
  private static final int FAILOVER_MILLIS = 10_000;
  private static final int WAIT_MILLIS = 120_000;
  private static final int MASTER_PORT = 6379;

  @RegisterExtension final Resources resources = new Resources();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<ContinuousWriter> writers = new ArrayList<>();

  @Test
  void librariesRecoverFromCrashesAndSeeNoErrorInSwitchovers() throws Exception {
    NamespaceNetwork network = new NamespaceNetwork();
    resources.<AutoCloseable>add(network::remove);
    network.open();
    NamespaceNetwork.Host machine = network.addHost();
    List<String> master =
        List.of("redis-server", "--protected-mode", "no", "--repl-diskless-sync-delay", "0");
    resources.add(network.start(machine, master, directory, "master", MASTER_PORT));
    ServerProcess supervisor = startGroup(machine.outside() + " " + MASTER_PORT);
    startWriters(startProxy(supervisor));

    String drop = "iptables -w -P INPUT DROP; iptables -w -P OUTPUT DROP";
    measure(
        "vanished machine",
        () ->
            CheckedCommand.run(
                directory, "ip", "netns", "exec", machine.namespace(), "sh", "-ec", drop));
    setTimeouts(supervisor, WAIT_MILLIS, WAIT_MILLIS); // A stall must not pass for a crash.
    for (int i = 0; i < SWITCHOVERS; i++) {
      awaitMaster(supervisor);
      measure("switchover", () -> Switchovers.perform(supervisor, 1));
      assertThat(writers).allMatch(writer -> writer.errors() == 0, "has seen no error");
    }
    ServerProcess last = awaitMaster(supervisor);
    setTimeouts(supervisor, DOWN_AFTER_MILLIS, FAILOVER_MILLIS);
    measure("kill -9", last::kill);
  }

  private static void setTimeouts(ServerProcess supervisor, int downAfter, int failover)
      throws IOException {
    String command = "SENTINEL SET mymaster down-after-milliseconds %s failover-timeout %s";
    try (RespClient client = new RespClient(supervisor.port, WAIT_MILLIS)) {
      assertThat(RespClient.text(client.call(command.formatted(downAfter, failover).split(" "))))
          .isEqualTo("OK");
    }
  }

  private interface Fault {
    void run() throws Exception;
  }

  private void measure(String name, Fault fault) throws Exception {
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(ContinuousWriter::resetMeasurements);
    fault.run();
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(
        writer -> System.out.println(name + ", " + writer.errors() + " errors, " + writer));
  }

  /** Starts three replicas, so that the guard is satisfied after two crashes, and a supervisor. */
  private ServerProcess startGroup(String master) throws IOException {
    for (int i = 0; i < 3; i++) {
      ServerProcess replica =
          start(
              List.of("redis-server"),
              "save \"\"",
              "repl-diskless-sync-delay 0",
              "replica-announce-ip 127.0.0.1",
              "replicaof " + master);
      servers.add(replica);
      Await.until(
          "the replica is linked",
          WAIT_MILLIS,
          () -> ProcessGroup.isLinked(replica.port, MASTER_PORT));
    }
    return start(
        List.of(Product.launcher()),
        "sentinel monitor mymaster " + master + " 1",
        "sentinel down-after-milliseconds mymaster " + DOWN_AFTER_MILLIS,
        "sentinel failover-timeout mymaster " + FAILOVER_MILLIS,
        "sentinel write-safety mymaster guarded");
  }

  private int startProxy(ServerProcess supervisor) throws IOException {
    int port =
        start(
                List.of(Product.launcher(), "proxy"),
                "master mymaster",
                "sentinels 127.0.0.1:" + supervisor.port)
            .port;
    Await.until(
        "the proxy serves",
        WAIT_MILLIS,
        () -> {
          try (RespClient client = new RespClient(port, WAIT_MILLIS)) {
            String log = supervisor.output();
            return RespClient.text(client.call("PING")).equals("PONG")
                && servers.stream().allMatch(r -> log.contains("+slave slave 127.0.0.1:" + r.port));
          }
        });
    return port;
  }

  private ServerProcess start(List<String> program, String... lines) throws IOException {
    int port = Ports.free(1).get(0);
    Path home = Files.createDirectory(directory.resolve("node" + port));
    String text = "bind 127.0.0.1\nport " + port + "\n" + String.join("\n", lines) + "\n";
    List<String> command = new ArrayList<>(program);
    command.add(Files.writeString(home.resolve("conf"), text).toString());
    return resources.add(ServerProcess.start(command, home, "node", port));
  }

  private void startWriters(int port) throws IOException, InterruptedException {
    ClientSetup setup =
        new ClientSetup("", List.of(port), ReadFrom.PRIMARY, Optional.empty(), Optional.empty());
    addWriter("ioredis", NodeProgram.start("ioredis-direct.js", setup));
    addWriter("node-redis", NodeProgram.start("node-redis-direct.js", setup));
    addWriter("redis-py", PythonProgram.start("direct.py", setup));
    addWriter("Jedis", FixedAddressClient.jedis(port));
    addWriter("Lettuce", FixedAddressClient.lettuce(port));
    addWriter("BullMQ", NodeProgram.start("bullmq.js", setup));
  }

  private void addWriter(String name, SentinelClient client) {
    writers.add(resources.add(new ContinuousWriter(name, client)));
  }

  /** Waits until the other servers on loopback replicate from the master, and returns it. */
  private ServerProcess awaitMaster(ServerProcess supervisor) throws IOException {
    try (RespClient client = new RespClient(supervisor.port, WAIT_MILLIS)) {
      for (ServerProcess server : servers) {
        Await.until(
            server.port + " is the master or its replica",
            WAIT_MILLIS,
            () -> {
              Map<String, String> master =
                  RespClient.toMap(client.call("SENTINEL", "MASTER", "mymaster"));
              int port = Integer.parseInt(master.getOrDefault("port", "0"));
              return "master".equals(master.get("flags"))
                  && (server.port == port || ProcessGroup.isLinked(server.port, port));
            });
      }
      int master = ProcessGroup.primaryAt(client).orElseThrow();
      return servers.stream().filter(server -> server.port == master).findFirst().orElseThrow();
    }
  }
}
