package io.sentinelha.it.clients;

import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A redis-server on a machine of its own, a network namespace, that can vanish. */
final class RemoteMaster {

  private static final int PORT = 6379;

  private final Resources resources;
  private final Path directory;
  private final NamespaceNetwork.Host machine;

  RemoteMaster(Resources resources, Path directory) throws IOException {
    this.resources = resources;
    this.directory = directory;
    NamespaceNetwork network = new NamespaceNetwork();
    resources.<AutoCloseable>add(network::remove);
    network.open();
    machine = network.addHost();
    List<String> command =
        List.of("redis-server", "--protected-mode", "no", "--repl-diskless-sync-delay", "0");
    resources.add(network.start(machine, command, directory, "master", PORT));
  }

  /** Starts a replica on loopback, and waits until it is linked. */
  ServerProcess startReplica() throws IOException {
    ServerProcess replica =
        start(
            Product.REDIS_SERVER,
            "save \"\"",
            "repl-diskless-sync-delay 0",
            "replica-announce-ip 127.0.0.1",
            "replicaof " + machine.outside() + " " + PORT);
    until("the replica is linked", () -> ProcessGroup.isLinked(replica.port, PORT));
    return replica;
  }

  /** Starts the only supervisor, and waits until it knows these replicas. */
  ServerProcess startSupervisor(
      int downAfterMillis, String writeSafety, List<ServerProcess> replicas) throws IOException {
    ServerProcess supervisor =
        start(
            Product.SUPERVISOR,
            "sentinel monitor mymaster " + machine.outside() + " " + PORT + " 1",
            "sentinel down-after-milliseconds mymaster " + downAfterMillis,
            "sentinel failover-timeout mymaster 10000",
            "sentinel write-safety mymaster " + writeSafety);
    replicas.forEach(replica -> untilLogged(supervisor, "+slave slave 127.0.0.1:" + replica.port));
    return supervisor;
  }

  ServerProcess start(List<String> command, String... lines) throws IOException {
    return resources.add(
        Standalone.start(Files.createTempDirectory(directory, "node"), command, lines));
  }

  /** From now on, its machine drops all packets. */
  void vanish() throws IOException {
    String drop = "iptables -w -P INPUT DROP; iptables -w -P OUTPUT DROP";
    CheckedCommand.run(directory, "ip", "netns", "exec", machine.namespace(), "sh", "-ec", drop);
  }
}
