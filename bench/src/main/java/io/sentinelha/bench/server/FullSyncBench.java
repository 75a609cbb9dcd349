package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks a full sync: its duration, and its effect on write latency and memory. */
@Command(
    name = "full-sync",
    mixinStandardHelpOptions = true,
    description = {
      "Fills the bundled server and redis-server, then attaches a fresh replica to each"
          + " in turn while a client writes at a steady rate. Compares sync time, write"
          + " latency before and during the sync, and the master's memory growth (excluding a"
          + " forked child). Then attaches several replicas at once and counts the snapshots."
    })
public final class FullSyncBench implements Callable<Integer> {

  @Option(names = "--keys", description = "Keys (default ${DEFAULT-VALUE}).")
  private int keys = 1_000_000;

  @Option(names = "--value", description = "Bytes of a value (default ${DEFAULT-VALUE}).")
  private int value = 64;

  @Option(names = "--rate", description = "Writes per second (default ${DEFAULT-VALUE}).")
  private int rate = 20_000;

  @Option(
      names = "--seconds",
      description = "How long writes are measured without a full sync (default ${DEFAULT-VALUE}).")
  private int seconds = 10;

  @Option(
      names = "--rounds",
      description =
          "Rounds per server, not counting those with CPU steal (default ${DEFAULT-VALUE}).")
  private int rounds = 3;

  @Option(
      names = "--crowd",
      description = "Replicas to attach at once; 0 skips this (default ${DEFAULT-VALUE}).")
  private int crowd = 5;

  @Mixin private PeerProgram peer = new PeerProgram();

  @Mixin private ServerKind.Bundled ours = new ServerKind.Bundled();

  private final PrintStream out = System.out;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("full-sync-bench");
    FullSyncRounds.Load load = new FullSyncRounds.Load(keys, value, rate, seconds);
    try (FullSyncRounds mine = new FullSyncRounds(ours.kind(), load, folder, out);
        FullSyncRounds redis = new FullSyncRounds(ServerKind.redis(peer), load, folder, out)) {
      LowStealRounds allMine = new LowStealRounds("ours", rounds);
      LowStealRounds allRedis = new LowStealRounds("redis", rounds);
      while (allMine.needsMore() || allRedis.needsMore()) {
        if (allMine.needsMore()) {
          allMine.add(mine.round());
        }
        if (allRedis.needsMore()) {
          allRedis.add(redis.round());
        }
      }
      compare(allMine.counted(out), allRedis.counted(out));
      if (crowd > 0) {
        mine.syncMany(crowd);
        redis.syncMany(crowd);
      }
    }
    return 0;
  }

  private void compare(List<OperationImpact> mine, List<OperationImpact> redis) {
    double took = SummaryStatistics.median(mine, OperationImpact::seconds);
    double tookThere = SummaryStatistics.median(redis, OperationImpact::seconds);
    out.printf(
        Locale.ROOT,
        "%nmedians of the time to the replica's link being up: ours %.2f s, redis %.2f s,"
            + " ratio %.2f%n",
        took,
        tookThere,
        took / tookThere);
    double quiet = SummaryStatistics.median(mine, OperationImpact::quiet999);
    double during = SummaryStatistics.median(mine, OperationImpact::busy999);
    double duringThere = SummaryStatistics.median(redis, OperationImpact::busy999);
    out.printf(
        Locale.ROOT,
        "medians of p99.9 of writes: ours without %.2f ms, during %.2f ms (ratio %.2f); redis"
            + " without %.2f ms, during %.2f ms (ours / redis %.2f)%n",
        quiet,
        during,
        during / quiet,
        SummaryStatistics.median(redis, OperationImpact::quiet999),
        duringThere,
        during / duringThere);
    out.printf(
        Locale.ROOT,
        "medians of the longest write: ours without %.2f ms, during %.2f ms; redis without %.2f ms,"
            + " during %.2f ms%n",
        SummaryStatistics.median(mine, OperationImpact::quietMax),
        SummaryStatistics.median(mine, OperationImpact::busyMax),
        SummaryStatistics.median(redis, OperationImpact::quietMax),
        SummaryStatistics.median(redis, OperationImpact::busyMax));
    out.printf(
        Locale.ROOT,
        "medians of the growth of the master's memory: ours %.1f %%, redis %.1f %%%n",
        100 * SummaryStatistics.median(mine, OperationImpact::growth),
        100 * SummaryStatistics.median(redis, OperationImpact::growth));
  }
}
