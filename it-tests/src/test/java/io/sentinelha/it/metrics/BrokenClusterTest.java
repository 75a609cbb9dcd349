package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.OperatorConsole.CRITICAL;
import static io.sentinelha.it.metrics.OperatorConsole.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status, alerts and remedies for the faults of a supervisor cluster. */
final class BrokenClusterTest {

  private static final String SECRET = "the-secret-of-the-cluster";

  @TempDir private Path directory;
  private final List<Integer> ports = Ports.free(9);
  private final List<Integer> metricsPorts = ports.subList(3, 6);
  private final List<String> names =
      ports.subList(6, 9).stream().map(port -> "s" + port + "@127.0.0.1:" + port).toList();
  private final List<ServerProcess> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(ServerProcess::close);
  }

  @Test
  void fromAWrongSecretToTheDeathOfTheLastMember() throws Exception {
    ServerProcess first = start(0, "the-secret-of-another-cluster");
    ServerProcess second = start(1, SECRET);
    ServerProcess third = start(2, SECRET);
    OperatorConsole console = new OperatorConsole(first.port, metricsPorts, directory);
    console.awaitCause(WARNING, "no-cluster", "secret");
    console.awaitAlert(WARNING, "SentinelSupervisorProblem");

    first.kill();
    first = start(0, SECRET);
    console.awaitAllClear();

    third.kill();
    JsonNode memberDown = console.awaitCause(WARNING, "member-down", names.get(2));
    console.awaitAlert(WARNING, "SentinelSupervisorDown");
    console.applyRemedy(memberDown);

    second.kill();
    console.awaitCause(CRITICAL, "cluster-no-majority", names.get(1));
    console.awaitAlert(CRITICAL, "SentinelSupervisorProblem");

    first.kill();
    console.awaitAlert(CRITICAL, "SentinelAllSupervisorsDown");
  }

  private ServerProcess start(int index, String secret) throws IOException {
    Path home = Files.createTempDirectory(directory, "supervisor");
    Path conf =
        Files.write(
            home.resolve("sentinel.conf"),
            List.of(
                "port " + ports.get(index),
                "bind 127.0.0.1",
                "requirepass " + OperatorConsole.SUPERVISOR_PASSWORD,
                "metrics-port " + metricsPorts.get(index),
                "node.name " + names.get(index),
                "cluster.secret " + secret,
                "cluster.discovery static",
                "cluster.static.seeds " + String.join(",", names),
                "cluster.retry 500ms"));
    ServerProcess process =
        ServerProcess.start(
            List.of(Product.launcher(), conf.toString()), home, "supervisor", ports.get(index));
    started.add(process);
    return process;
  }
}
