package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.OperatorConsole.CRITICAL;
import static io.sentinelha.it.metrics.OperatorConsole.WARNING;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Status, alerts and remedies for the faults of a supervisor cluster. */
final class BrokenClusterTest {

  private static final String SECRET = "the-secret-of-the-cluster";

  @TempDir private Path directory;
  private final List<Integer> ports = Ports.free(3);
  private final List<Integer> metricsPorts = Ports.free(3);
  private final List<String> names =
      Ports.free(3).stream().map(port -> "s" + port + "@127.0.0.1:" + port).toList();
  @RegisterExtension final Resources resources = new Resources();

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
    int port = ports.get(index);
    return resources.add(
        Standalone.start(
            Files.createTempDirectory(directory, "supervisor"),
            Product.SUPERVISOR,
            port,
            List.of("port " + port, "bind 127.0.0.1", "metrics-port " + metricsPorts.get(index)),
            "requirepass " + OperatorConsole.SUPERVISOR_PASSWORD,
            "node.name " + names.get(index),
            "cluster.secret " + secret,
            "cluster.discovery static",
            "cluster.static.seeds " + String.join(",", names),
            "cluster.retry 500ms"));
  }
}
