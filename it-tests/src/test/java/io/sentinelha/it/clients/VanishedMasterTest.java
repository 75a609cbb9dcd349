package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * With the settings of docs/clients.md, no library hangs when the master's machine drops all
 * packets. Without them, a call waits for TCP to give up, which takes many minutes.
 */
final class VanishedMasterTest {

  private static final int DOWN_AFTER_MILLIS = Integer.getInteger("vanished.downAfter", 3_000);
  private static final int WAIT_MILLIS = 120_000;
  private static final int MASTER_PORT = 6379;

  @RegisterExtension final Resources resources = new Resources();
  @TempDir private Path directory;

  @Test
  void everyLibraryWritesToTheNewMaster(TestReporter reporter) throws Exception {
    NamespaceNetwork network = new NamespaceNetwork();
    resources.<AutoCloseable>add(network::remove);
    network.open();
    NamespaceNetwork.Host machine = network.addHost();
    List<String> master =
        List.of("redis-server", "--protected-mode", "no", "--repl-diskless-sync-delay", "0");
    resources.add(network.start(machine, master, directory, "master", MASTER_PORT));
    startReplica(machine.outside());
    int supervisor = startSupervisor(machine.outside());
    List<ContinuousWriter> writers = writers(supervisor);
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(ContinuousWriter::resetMeasurements);

    String drop = "iptables -w -P INPUT DROP; iptables -w -P OUTPUT DROP";
    CheckedCommand.run(directory, "ip", "netns", "exec", machine.namespace(), "sh", "-ec", drop);

    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(writer -> reporter.publishEntry(writer.toString()));
    assertThat(writers).allMatch(writer -> writer.longestCallMillis() < 30_000);
  }

  private void startReplica(String master) throws IOException {
    int port = Ports.free(1).get(0);
    String command =
        "redis-server --bind 127.0.0.1 --port %d --replica-announce-ip 127.0.0.1 --replicaof %s %d"
            .formatted(port, master, MASTER_PORT);
    resources.add(
        ServerProcess.start(
            List.of(command.split(" ")), directory.resolve("replica"), "replica", port));
    Await.until(
        "the replica is linked", WAIT_MILLIS, () -> ProcessGroup.isLinked(port, MASTER_PORT));
  }

  private int startSupervisor(String master) throws IOException {
    int port = Ports.free(1).get(0);
    Files.writeString(
        directory.resolve("sentinel.conf"),
        """
        port %d
        bind 127.0.0.1
        sentinel monitor mymaster %s %d 1
        sentinel down-after-milliseconds mymaster %d
        sentinel failover-timeout mymaster 10000
        """
            .formatted(port, master, MASTER_PORT, DOWN_AFTER_MILLIS));
    List<String> command = List.of(Product.launcher(), "sentinel.conf");
    resources.add(ServerProcess.start(command, directory, "supervisor", port));
    Await.until(
        "the supervisor knows the replica",
        WAIT_MILLIS,
        () -> {
          try (RespClient client = new RespClient(port, WAIT_MILLIS)) {
            return RespClient.text(client.call("INFO", "sentinel")).contains("slaves=1");
          }
        });
    return port;
  }

  private List<ContinuousWriter> writers(int supervisor) throws IOException, InterruptedException {
    ClientSetup setup = setup(supervisor, ReadFrom.PRIMARY);
    return List.of(
        writer("Jedis", new JedisSentinel(setup)),
        // Reading from replicas makes the adapter use a MasterReplica connection.
        writer("Lettuce", new LettuceSentinel(setup(supervisor, ReadFrom.REPLICAS))),
        writer("redis-py", PythonProgram.start(setup)),
        writer("ioredis", NodeProgram.start("ioredis-timeouts.js", setup)),
        writer("node-redis", NodeProgram.start("node-redis-timeouts.js", setup)));
  }

  private static ClientSetup setup(int supervisor, ReadFrom readFrom) {
    return new ClientSetup(
        "mymaster", List.of(supervisor), readFrom, Optional.empty(), Optional.empty());
  }

  private ContinuousWriter writer(String name, SentinelClient client) {
    return resources.add(new ContinuousWriter(name, client));
  }
}
