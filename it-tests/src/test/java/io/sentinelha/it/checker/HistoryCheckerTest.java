package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.ConsistencyLevel.LOSSLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.checker.CheckerRun.FaultSchedule;
import io.sentinelha.it.checker.CheckerRun.RunResult;
import io.sentinelha.it.checker.FaultRound.AimedFault;
import io.sentinelha.it.checker.FaultRound.FaultAction;
import io.sentinelha.it.checker.FaultRound.FaultTarget;
import io.sentinelha.it.checker.FaultRound.InjectedFault;
import io.sentinelha.it.checker.Implementation.SentinelHa;
import io.sentinelha.it.checker.Implementation.StockRedis;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Short runs with real processes. They share the machine with other tests, so they require recovery
 * but leave the limit on its duration to {@code make history-check}.
 */
final class HistoryCheckerTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void splitBrainLosesWritesOnRedisSentinel() throws Exception {
    RunResult result = run(new StockRedis(), ScriptedSchedules::splitBrain);

    assertThat(result.failures()).isEmpty();
    assertThat(result.report().count(Anomaly.Type.LOST)).isPositive();
    assertThat(result.report().count(Anomaly.Type.STALE)).isPositive();
  }

  /** One group for all three schedules, because starting it takes as long as a schedule. */
  @Test
  void staleReplicaSplitBrainAndInterruptedFailoverLoseNothingAtLossless() throws Exception {
    RunResult result =
        run(
            product(),
            run -> {
              ScriptedSchedules.staleReplica(run);
              run.awaitHealthy();
              ScriptedSchedules.splitBrain(run);
              run.awaitHealthy();
              isolateLeaderAfterPromotion(run);
            });

    assertThat(result.violations(LOSSLESS, CheckerRun.STUCK_TIMEOUT)).isEmpty();
    assertThat(result.report().promotions()).isPositive();
  }

  /** The old master returns just when the leader is partitioned from the other supervisors. */
  private static void isolateLeaderAfterPromotion(CheckerRun run)
      throws IOException, InterruptedException {
    InjectedFault isolateMaster = new InjectedFault(FaultAction.ISOLATE, FaultTarget.MASTER);
    InjectedFault isolateLeader = new InjectedFault(FaultAction.ISOLATE, FaultTarget.PUBLISHER);
    List<AimedFault> aimed = List.of(new AimedFault("+promoted-slave", true, isolateLeader));
    try (FaultInjector injector = new FaultInjector(run, CheckerRun.STUCK_TIMEOUT)) {
      assertThat(
              injector.execute(
                  new FaultRound(Optional.empty(), isolateMaster, aimed, Duration.ZERO, false, 0)))
          .as("faults injected at +promoted-slave")
          .isEqualTo(1);
    }
  }

  private static Implementation product() {
    return new SentinelHa(Path.of(Product.launcher()));
  }

  private RunResult run(Implementation implementation, FaultSchedule schedule)
      throws IOException, InterruptedException {
    return CheckerRun.execute(
        new GroupSpec(implementation, LOSSLESS), schedule, directory, System.out::println);
  }
}
