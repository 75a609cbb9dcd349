package io.sentinelha.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.it.Product;
import io.sentinelha.it.checker.Implementation.SupervisedRedis;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import io.sentinelha.it.guard.WriteGuardFixture;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.PinnedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * A partition separates the guarded master, a client and one supervisor from two replicas and two
 * supervisors.
 */
final class GuardPartitionTest {

  private static final int WAIT_MILLIS = 90_000;
  private static final long SECOND_NANOS = 1_000_000_000;

  /**
   * A server counts lag in whole seconds and checks it once a second, so it may acknowledge writes
   * for two seconds beyond the window. The third second allows for a loaded machine.
   */
  private static final long LONGEST_NANOS = (WriteGuardFixture.LAG_SECONDS + 2 + 1) * SECOND_NANOS;

  @AutoClose private final NamespaceGroup group = new NamespaceGroup();

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    GroupSpec spec =
        new GroupSpec(
            new SupervisedRedis(Path.of(Product.launcher()), "none"),
            ConsistencyLevel.NONE,
            Duration.ofMillis(WriteGuardFixture.DOWN_AFTER_MILLIS),
            Duration.ofSeconds(10),
            Deployment.PLAIN);
    group.start(spec, directory, NamespaceGroup.SIZE, index -> WriteGuardFixture.lines());
    for (GroupProcess supervisor : group.supervisors()) {
      Await.until("no tilt", WAIT_MILLIS, () -> supervisor.info("sentinel_tilt").equals("0"));
    }
  }

  @Test
  void isolatedMasterRefusesWritesWhileTheMajorityFailsOver(TestReporter reporter)
      throws Exception {
    GroupProcess old = group.servers().get(0);
    GroupProcess minority = group.supervisorBeside(old);
    Await.until(
        "the master is guarded",
        WAIT_MILLIS,
        () -> isGuarded(old) && old.info("min_slaves_good_slaves").equals("2"));
    try (PinnedWriter writer = new PinnedWriter(old.outsideAddress(), old.port())) {
      Await.until("the client writes", WAIT_MILLIS, () -> writer.acknowledged().size() > 500);

      // Measured from the middle, because the rules take effect at some time during the call.
      long before = System.nanoTime();
      group.isolate(List.of(old, minority));
      long since = (before + System.nanoTime()) / 2;

      Await.until(
          "writes are refused", WAIT_MILLIS, () -> writer.firstRefusedAfter(since).isPresent());
      long refused = writer.firstRefusedAfter(since).orElseThrow().nanos() - since;
      assertThat(refused).isLessThan(LONGEST_NANOS);

      Await.until("a failover", WAIT_MILLIS, () -> !group.master().orElse(old).equals(old));
      long promoted = System.nanoTime() - since;
      GroupProcess next = group.master().orElseThrow();
      Await.until(
          "the new master takes writes",
          WAIT_MILLIS,
          () -> RespClient.text(next.call("SET", "after", "the partition")).equals("OK"));

      List<PinnedWriter.Write> acknowledged = writer.acknowledged();
      assertThat(acknowledged.get(acknowledged.size() - 1).nanos() - since)
          .as("no write is acknowledged again during the partition")
          .isLessThanOrEqualTo(refused);
      assertThat(group.masterAccordingTo(minority)).contains(old);
      assertThat(isGuarded(next)).as("the new master is guarded").isTrue();

      List<PinnedWriter.Write> lost = writer.missingOn(next.outsideAddress(), next.port());
      reporter.publishEntry(
          "writes refused after %d ms, promotion known after %d ms, lost %d of %d"
              .formatted(
                  refused / 1_000_000, promoted / 1_000_000, lost.size(), acknowledged.size()));
      assertThat(lost)
          .as("only what was acknowledged around and after the start of the partition can be lost")
          .allMatch(write -> write.nanos() > since - SECOND_NANOS);

      group.reconnect();
      Await.until("the group is healthy", WAIT_MILLIS, group::isHealthy);
      assertThat(group.masterAccordingTo(minority)).contains(next);
    }
  }

  private static boolean isGuarded(GroupProcess server) throws IOException {
    try (RespClient client = server.connect()) {
      return WriteGuardFixture.has(client);
    }
  }
}
