package io.sentinelha.it.process;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor process shuts down cleanly and restores its state after a restart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class SupervisorProcessTest {

  /** Shutdown should take a second; the rest allows for a loaded machine. */
  private static final int END_SECONDS = 30;

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = Product.patientGroup().start(directory);
  }

  /** What a supervisor says about itself and the group. */
  private record Knowledge(String id, String masterPort, Set<String> peers, Set<String> replicas) {
    static Knowledge of(int port) throws IOException {
      return new Knowledge(
          Query.text(port, "SENTINEL", "MYID"),
          Query.master(port).getOrDefault("port", ""),
          each(port, "SENTINELS", "runid"),
          each(port, "REPLICAS", "name"));
    }

    private static Set<String> each(int port, String list, String field) throws IOException {
      return Query.entries(port, "SENTINEL", list, ProcessGroup.NAME).stream()
          .map(entry -> entry.getOrDefault(field, ""))
          .collect(Collectors.toSet());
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

      until("the supervisor answers", () -> Knowledge.of(supervisor.port).id().equals(before.id()));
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
    Query.ok(group.supervisors().get(0).port, "SENTINEL", "FAILOVER", ProcessGroup.NAME);
    group.awaitSwitch(WAIT_MILLIS);
    group.awaitHealthy(WAIT_MILLIS);
  }
}
