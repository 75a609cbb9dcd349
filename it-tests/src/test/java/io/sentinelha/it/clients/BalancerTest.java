package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.it.proxy.Switchovers;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Libraries with default settings resume writing after switchovers, behind the shipped HAProxy file
 * and behind the chart's master service. The first master is a bundled server.
 */
final class BalancerTest {

  private static final int SWITCHOVERS = Integer.getInteger("balancer.switchovers", 2);
  private static final int MAX_GAP_MILLIS = Integer.getInteger("balancer.millis", 60_000);
  private static final int WAIT_MILLIS = 120_000;

  @RegisterExtension final Resources resources = new Resources();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<Integer> serverPorts = Ports.free(3);
  private final List<Integer> supervisorPorts = Ports.free(3);
  private final List<Integer> httpPorts = Ports.free(3);

  @Test
  void noClientStaysOnTheDemotedMaster(TestReporter reporter) throws Exception {
    LabelService service =
        resources.add(new LabelService(directory, List.of(pod(0), pod(1), pod(2))));
    for (int i = 0; i < 3; i++) {
      startServer(i);
    }
    awaitReplicas(serverPorts.get(0));
    for (int i = 0; i < 3; i++) {
      startSupervisor(i, service.directive());
    }
    List<ContinuousWriter> writers = new ArrayList<>(writers("the label service", service.port()));
    writers.addAll(writers("HAProxy", startHaproxy()));
    int master = serverPorts.get(0);
    awaitSupervisors(master);
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(ContinuousWriter::resetMeasurements);

    for (int round = 0; round < SWITCHOVERS; round++) {
      master = switchover(master);
      awaitReplicas(master);
      awaitSupervisors(master);
      writers.forEach(ContinuousWriter::awaitWrite);
    }

    writers.forEach(writer -> reporter.publishEntry(writer.toString()));
    assertThat(writers).allMatch(writer -> writer.longestGapMillis() < MAX_GAP_MILLIS);
  }

  /** Pods are told apart by their IP address. */
  private InetSocketAddress pod(int index) {
    return new InetSocketAddress("127.0.0." + (index + 2), serverPorts.get(index));
  }

  private void startServer(int index) throws IOException {
    String host = pod(index).getHostString();
    String lines =
        "bind 127.0.0.1 %s\nreplica-announce-ip %s\nsave \"\"\nrepl-diskless-sync-delay 0\n"
            .formatted(host, host);
    if (index == 0) {
      start(Product.SERVER, serverPorts.get(0), lines);
    } else {
      lines += "replicaof 127.0.0.2 " + serverPorts.get(0);
      start(Product.REDIS_SERVER, serverPorts.get(index), lines);
    }
  }

  private void startSupervisor(int index, String labelDirective) throws IOException {
    start(
        Product.SUPERVISOR,
        supervisorPorts.get(index),
        """
        bind 127.0.0.1
        metrics-port %d
        sentinel announce-ip 127.0.0.1
        sentinel monitor mymaster 127.0.0.2 %d 2
        sentinel failover-timeout mymaster 10000
        %s
        """
            .formatted(httpPorts.get(index), serverPorts.get(0), labelDirective));
  }

  private void start(List<String> program, int port, String lines) throws IOException {
    resources.add(
        Standalone.start(
            directory.resolve("node" + port), program, port, List.of("port " + port), lines));
  }

  private int startHaproxy() throws IOException {
    int port = Ports.free(1).get(0);
    String text =
        Files.readString(CheckedCommand.ROOT.resolve("deploy/haproxy.cfg"))
            .replace("bind :6379", "bind 127.0.0.1:" + port);
    for (int i = 0; i < 3; i++) {
      String node = pod(i).getHostString() + ":" + pod(i).getPort();
      text =
          text.replace("10.0.0.1" + (i + 1) + ":9121", "127.0.0.1:" + httpPorts.get(i))
              .replace("10.0.0." + (i + 1) + ":6379", node);
    }
    Files.writeString(directory.resolve("haproxy.cfg"), text);
    List<String> command = List.of("haproxy", "-db", "-n", "100", "-f", "haproxy.cfg");
    resources.add(ServerProcess.start(command, directory, "haproxy", port));
    return port;
  }

  private List<ContinuousWriter> writers(String balancer, int port)
      throws IOException, InterruptedException {
    ClientSetup setup = ClientSetup.of(port, ReadFrom.PRIMARY);
    return List.of(
        resources.add(
            new ContinuousWriter(
                "ioredis behind " + balancer, NodeProgram.start("ioredis-direct.js", setup))),
        resources.add(
            new ContinuousWriter(
                "redis-py behind " + balancer, PythonProgram.start("direct.py", setup))));
  }

  private int switchover(int former) throws IOException {
    try (RespClient supervisor = new RespClient(supervisorPorts.get(0), WAIT_MILLIS)) {
      Switchovers.perform(supervisor);
      Await.until(
          "the new master is announced",
          WAIT_MILLIS,
          () -> ProcessGroup.primaryAt(supervisor).orElse(former) != former);
      return ProcessGroup.primaryAt(supervisor).orElseThrow();
    }
  }

  private void awaitReplicas(int master) {
    for (int port : serverPorts) {
      Await.until(
          port + " replicates from " + master,
          WAIT_MILLIS,
          () -> port == master || ProcessGroup.isLinked(port, master));
    }
  }

  private void awaitSupervisors(int master) {
    for (int port : supervisorPorts) {
      Await.until(
          "supervisor " + port + " knows the whole group",
          WAIT_MILLIS,
          () ->
              Query.text(port, "INFO", "sentinel")
                  .contains(":" + master + ",slaves=2,sentinels=3"));
    }
  }
}
