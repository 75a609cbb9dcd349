package io.sentinelha.it.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.it.checker.CheckerRun.RunResult;
import io.sentinelha.it.checker.Implementation.BehindProxies;
import io.sentinelha.it.checker.Implementation.ProxiedRedis;
import io.sentinelha.it.checker.Implementation.SentinelHa;
import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.AppendOutcome;
import io.sentinelha.testkit.FirstTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each check of {@code bin/checker combined} fails when it should, and only then. */
@FirstTier
final class CombinedVerdictTest {

  private static final Path LAUNCHER = Path.of("sentinel");

  private final HealthyPeriods periods = new HealthyPeriods();

  @Test
  void onlyADirectWriteToRedisMayBeLost() {
    Implementation stock = new BehindProxies(new ProxiedRedis(LAUNCHER), LAUNCHER);
    Implementation bundled = new BehindProxies(new SentinelHa(LAUNCHER), LAUNCHER);

    assertThat(afterLosingAWrite(stock, LibraryClient.SENTINEL)).isEmpty();
    assertThat(afterLosingAWrite(stock, "proxy:7379"))
        .singleElement()
        .asString()
        .startsWith("lost");
    assertThat(afterLosingAWrite(bundled, LibraryClient.SENTINEL))
        .singleElement()
        .asString()
        .startsWith("lost");
  }

  private static List<String> afterLosingAWrite(Implementation implementation, String route) {
    List<Append> appends =
        List.of(
            new Append("server0", "key", 1, 0, 1, AppendOutcome.ACKNOWLEDGED, 1),
            new Append(
                route, "key", 2, 2, 3, LibraryClient.outcomeOfSuccess(implementation, route), 2));
    var history = new OperationHistory(appends, List.of(), List.of(), Map.of("key", List.of(1L)));
    return new RunResult(HistoryAnalyzer.analyze(history), List.of())
        .violations(ConsistencyLevel.LOSSLESS, CheckerRun.STUCK_TIMEOUT);
  }

  @Test
  void anotherMasterIsAViolationOnlyWithinAHealthyPeriod() {
    periods.begin(10, "server0");
    periods.end(20);
    periods.begin(30, "server1");

    assertThat(periods.violation(5, "server1", "an event")).isEmpty();
    assertThat(periods.violation(15, "server0", "an event")).isEmpty();
    assertThat(periods.violation(15, "server1", "an event").orElseThrow())
        .contains("from server0 to server1");
    assertThat(periods.violation(25, "server2", "an event")).isEmpty();
    assertThat(periods.violation(35, "server0", "an event")).isPresent();
  }

  @Test
  void recoveryDoesNotExcuseAWrongFailover() {
    periods.begin(10, "server0");
    periods.begin(20, "server1");

    assertThat(periods.violation(25, "server1", "the supervisors")).isPresent();
  }

  @Test
  void aSlowLeakOfEachResourceIsGrowth() {
    assertThat(growth(24, i -> new ResourceSample(1, 9000 + 200L * i, 100_000, 20, 40)))
        .singleElement()
        .asString()
        .contains("10800 to 13200 KiB of heap");
    assertThat(growth(24, i -> new ResourceSample(1, 9000, 100_000 + 500L * i, 20, 40)))
        .singleElement()
        .asString()
        .contains("104500 to 110500 objects");
    assertThat(growth(24, i -> new ResourceSample(1, 9000, 100_000, 20 + i / 4, 40)))
        .singleElement()
        .asString()
        .contains("22 to 25 threads");
    assertThat(growth(24, i -> new ResourceSample(1, 9000, 100_000, 20, 40 + i / 2)))
        .singleElement()
        .asString()
        .contains("44 to 50 file descriptors");
  }

  @Test
  void warmUpAndASpikeAreNotGrowth() {
    var small = new ResourceSample(1, 5000, 100_000, 10, 20);
    var large = new ResourceSample(1, 9000, 100_000, 20, 40);

    assertThat(growth(24, i -> i < 6 ? small : large)).isEmpty();
    assertThat(growth(24, i -> i < 23 ? small : large)).isEmpty();
  }

  @Test
  void tooFewSamplesOrARestartDoNotPass() {
    assertThat(growth(3, i -> new ResourceSample(1, 9000, 100_000, 20, 40)))
        .singleElement()
        .asString()
        .contains("4 are needed");
    assertThat(growth(24, i -> new ResourceSample(i / 12, 9000, 100_000, 20, 40)))
        .singleElement()
        .asString()
        .contains("restarted");
  }

  private static List<String> growth(int count, IntFunction<ResourceSample> sample) {
    return new ResourceTrend("proxy0", IntStream.range(0, count).mapToObj(sample).toList())
        .violations();
  }

  @Test
  void theHeapIsTheSumOfTheLiveObjects() throws IOException {
    String histogram =
        """
        4711:
         num     #instances         #bytes  class name (module)
           1:            30           2024  [B (java.base@25)
           2:             2           1900  [Ljdk.internal.vm.FillerElement; (java.base@25)
        1000:             1             24  java.lang.String (java.base@25)
        Total            33           3948
        """;

    assertThat(ResourceSample.parse(1, histogram, 20, 40))
        .isEqualTo(new ResourceSample(1, 2, 31, 20, 40));
    assertThatIOException().isThrownBy(() -> ResourceSample.parse(1, "Unknown command", 20, 40));
  }
}
