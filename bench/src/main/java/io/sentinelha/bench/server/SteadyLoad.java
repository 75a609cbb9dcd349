package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Series;
import picocli.CommandLine.Option;

/** The options and the summary of the benchmarks that measure an {@link OperationImpact}. */
final class SteadyLoad {

  @Option(names = "--rate", description = "Writes per second.")
  int rate = 20_000;

  @Option(names = "--seconds", description = "How long writes are measured before the operation.")
  int seconds = 10;

  @Option(names = "--rounds", description = "Rounds per server, besides those with CPU steal.")
  int rounds = 3;

  void print(ServerKind kind, String operation, OperationImpact round, String verified) {
    printf(
        "%-5s %s %.2f s, p99.9 without %.2f ms (max %.2f ms), during %.2f ms (max %.2f ms after"
            + " %.2f s), %d writes, memory %d MB + %.1f %%, %s%s%n",
        kind,
        operation,
        round.seconds(),
        round.quiet999(),
        round.quietMax(),
        round.busy999(),
        round.busyMax(),
        (double) round.slowestWrite() / rate,
        round.writes(),
        round.kibBefore() >> 10,
        100 * round.growth(),
        verified,
        round.stealNote(operation));
  }

  static void compare(Series<OperationImpact> ours, Series<OperationImpact> redis) {
    Report.heading("medians", "redis");
    Report.compare("duration, s", ours, redis, OperationImpact::seconds);
    Report.compare("p99.9 without, ms", ours, redis, OperationImpact::quiet999);
    Report.compare("p99.9 during, ms", ours, redis, OperationImpact::busy999);
    Report.compare("p99.9 during / without", ours, redis, r -> r.busy999() / r.quiet999());
    Report.compare("longest without, ms", ours, redis, OperationImpact::quietMax);
    Report.compare("longest during, ms", ours, redis, OperationImpact::busyMax);
    Report.compare("growth of memory, %", ours, redis, round -> 100 * round.growth());
  }
}
