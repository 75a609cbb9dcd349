package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Resources;
import io.sentinelha.it.proxy.Switchovers;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Libraries with default settings and no Sentinel support, behind the proxy of a guarded group. The
 * test prints each one's longest gap between writes. {@code -Dproxy.switchovers} sets their number.
 */
final class ProxiedLibrariesTest {

  private static final int SWITCHOVERS = Soak.count("proxy.switchovers", 2, 10);
  private static final int DOWN_AFTER_MILLIS = 3_000;
  private static final int FAILOVER_MILLIS = 10_000;
  private static final int WAIT_MILLIS = 120_000;

  @RegisterExtension final Resources resources = new Resources();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<ContinuousWriter> writers = new ArrayList<>();

  @Test
  void librariesRecoverFromCrashesAndSeeNoErrorInSwitchovers() throws Throwable {
    RemoteMaster master = new RemoteMaster(resources, directory);
    // Three replicas, so that the guard is satisfied after two crashes.
    while (servers.size() < 3) {
      servers.add(master.startReplica());
    }
    ServerProcess supervisor = master.startSupervisor(DOWN_AFTER_MILLIS, "guarded", servers);
    int proxy =
        master.start(Product.PROXY, "master mymaster", "sentinels 127.0.0.1:" + supervisor.port)
            .port;
    Await.ready(proxy);
    startWriters(proxy);

    measure("vanished machine", master::vanish);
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
    Query.ok(
        supervisor.port,
        "SENTINEL SET mymaster down-after-milliseconds %s failover-timeout %s"
            .formatted(downAfter, failover)
            .split(" "));
  }

  private void measure(String name, Executable fault) throws Throwable {
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(ContinuousWriter::resetMeasurements);
    fault.execute();
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(
        writer -> System.out.println(name + ", " + writer.errors() + " errors, " + writer));
  }

  private void startWriters(int port) throws IOException, InterruptedException {
    ClientSetup setup = ClientSetup.of(port, ReadFrom.PRIMARY);
    addWriter("ioredis", NodeProgram.start("ioredis-direct.js", setup));
    addWriter("node-redis", NodeProgram.start("node-redis-direct.js", setup));
    addWriter("redis-py", PythonProgram.start("direct.py", setup));
    addWriter("Jedis", JavaClient.jedis(port));
    addWriter("Lettuce", JavaClient.lettuce(port));
    addWriter("BullMQ", NodeProgram.start("bullmq.js", setup));
  }

  private void addWriter(String name, SentinelClient client) {
    writers.add(resources.add(new ContinuousWriter(name, client)));
  }

  /** Waits until the other servers on loopback replicate from the master, and returns it. */
  private ServerProcess awaitMaster(ServerProcess supervisor) throws IOException {
    for (ServerProcess server : servers) {
      Await.until(
          server.port + " is the master or its replica",
          WAIT_MILLIS,
          () -> {
            Map<String, String> master = Query.master(supervisor.port);
            int port = Integer.parseInt(master.getOrDefault("port", "0"));
            return "master".equals(master.get("flags"))
                && (server.port == port || ProcessGroup.isLinked(server.port, port));
          });
    }
    int master = Query.masterPort(supervisor.port).orElseThrow();
    return servers.stream().filter(server -> server.port == master).findFirst().orElseThrow();
  }
}
