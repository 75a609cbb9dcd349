package io.sentinelha.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.checker.CheckerRun.RunResult;
import io.sentinelha.it.checker.Implementation.SentinelHa;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import io.sentinelha.it.checker.SyncFaultRound.Fault;
import io.sentinelha.it.checker.SyncFaultRound.RestartOrder;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * With {@code sync-replicas 1}, no acknowledged write is lost if a server that had it stayed alive,
 * and no supervisor marks a responsive master as down.
 */
final class SyncFaultsTest {

  /** By default only a sample of the faults runs; all of them take six minutes. */
  private static final boolean IS_THOROUGH =
      Soak.isOn() || System.getProperty("sync.faults") != null;

  private static final int ROUNDS = Integer.getInteger("sync.faults", 1);
  private static final long SEED = Long.getLong("sync.faults.seed", 1);

  /** Fast writers, so that each fault meets writes in flight. */
  private record BusyWriters(boolean isAppendOnly) implements Deployment {
    @Override
    public boolean hasOnlySentinelWriters() {
      return true;
    }

    @Override
    public Duration clientInterval() {
      return Duration.ofMillis(1);
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  static List<Fault> faults() {
    return IS_THOROUGH
        ? List.of(Fault.values())
        : List.of(Fault.MASTER_AND_CURRENT_REPLICA_KILLED, Fault.ALL_KILLED);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void noWriteIsLostAndNoAlarmIsFalse(Fault fault, TestReporter reporter) throws Exception {
    // Below lossless, a master that resumes during the promotion still gets acknowledgements from
    // the other replica.
    ConsistencyLevel level =
        fault == Fault.MASTER_PAUSED ? ConsistencyLevel.LOSSLESS : ConsistencyLevel.NONE;
    GroupSpec spec =
        new GroupSpec(
            new SentinelHa(Path.of(Product.launcher())),
            level,
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            new BusyWriters(fault == Fault.ALL_KILLED));

    RunResult result =
        CheckerRun.execute(spec, run -> runRounds(run, fault), directory, System.out::println);

    reporter.publishEntry(result.report().summary(CheckerRun.STUCK_TIMEOUT));
    assertThat(result.violations(level, CheckerRun.STUCK_TIMEOUT))
        .as("seed %d, logs in %s", SEED, directory)
        .isEmpty();
  }

  private static void runRounds(CheckerRun run, Fault fault)
      throws IOException, InterruptedException {
    if (run.spec().level() == ConsistencyLevel.LOSSLESS) {
      for (GroupProcess server : run.group().servers()) {
        CheckerRun.requireInTime(
            () -> !server.info("replication_view").isEmpty(), server + " is in no replica set");
      }
    }
    // Similar seeds would give Random almost the same first value.
    Random random = new Random(new SplittableRandom(SEED).nextLong());
    List<RestartOrder> orders =
        IS_THOROUGH && fault.killsTwo()
            ? List.of(RestartOrder.values())
            : List.of(RestartOrder.IN_REVERSE);
    try (FalseAlarmDetector alarms = new FalseAlarmDetector(run)) {
      for (int round = 0; round < ROUNDS; round++) {
        for (RestartOrder order : orders) {
          new SyncFaultRound(run, random).execute(fault, order, alarms);
        }
      }
    }
  }
}
