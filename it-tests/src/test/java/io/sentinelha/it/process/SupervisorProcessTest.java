package io.sentinelha.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor process shuts down cleanly and restores its state after a restart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SupervisorProcessTest {

  private static final int WAIT_MILLIS = 60_000;

  /** Shutdown should take a second; the rest allows for a loaded machine. */
  private static final int END_SECONDS = 30;

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(1_000), directory);
  }

  /** What a supervisor says about itself and the group. */
  private record Knowledge(String id, String masterPort, Set<String> peers, Set<String> replicas) {
    static Knowledge of(int port) throws IOException {
      try (RespClient client = new RespClient(port, WAIT_MILLIS)) {
        Map<String, String> master =
            RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME));
        return new Knowledge(
            RespClient.text(client.call("SENTINEL", "MYID")),
            master.getOrDefault("port", ""),
            each(client, "SENTINELS", "runid"),
            each(client, "REPLICAS", "name"));
      }
    }

    private static Set<String> each(RespClient client, String command, String field)
        throws IOException {
      Set<String> values = new TreeSet<>();
      for (var item : RespClient.elements(client.call("SENTINEL", command, ProcessGroup.NAME))) {
        values.add(RespClient.toMap(item).getOrDefault(field, ""));
      }
      return values;
    }
  }

  @Test
  void sigtermStopsTheSupervisorCleanly(TestReporter reporter)
      throws IOException, InterruptedException {
    ServerProcess supervisor = group.supervisors().get(0);
    long start = System.nanoTime();

    int status = supervisor.terminate(END_SECONDS);

    long millis = (System.nanoTime() - start) / 1_000_000;
    reporter.publishEntry("milliseconds from SIGTERM to the end", Long.toString(millis));
    assertThat(status).isZero();
    assertThat(supervisor.output()).contains("ready to exit");
    supervisor.restart();
    group.awaitHealthy(WAIT_MILLIS);
  }

  /** The other supervisors are paused, so the state can only come from its own file. */
  @Test
  void aRestartedSupervisorRestoresTheGroupFromItsFile() throws IOException, InterruptedException {
    failOver();
    ServerProcess supervisor = group.supervisors().get(0);
    Knowledge before = Knowledge.of(supervisor.port);
    List<ServerProcess> others = group.supervisors().subList(1, group.supervisors().size());
    for (ServerProcess other : others) {
      other.pause();
    }
    try {
      supervisor.kill();
      supervisor.restart();

      Await.until(
          "the supervisor answers",
          WAIT_MILLIS,
          () -> Knowledge.of(supervisor.port).id().equals(before.id()));
      assertThat(Knowledge.of(supervisor.port)).isEqualTo(before);
    } finally {
      for (ServerProcess other : others) {
        other.resume();
      }
    }
    group.awaitHealthy(WAIT_MILLIS);
  }

  /** Moves the master away from the address that the operator configured. */
  private void failOver() throws IOException {
    try (RespClient operator = new RespClient(group.supervisors().get(0).port, WAIT_MILLIS)) {
      assertThat(RespClient.text(operator.call("SENTINEL", "FAILOVER", ProcessGroup.NAME)))
          .isEqualTo("OK");
    }
    group.awaitSwitch(WAIT_MILLIS);
    group.awaitHealthy(WAIT_MILLIS);
  }
}
