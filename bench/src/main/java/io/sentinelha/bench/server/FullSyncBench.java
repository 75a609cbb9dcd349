package io.sentinelha.bench.server;

import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks a full sync: its duration, and its effect on write latency and memory. */
@Command(
    name = "full-sync",
    description = {
      "Fills the bundled server and redis-server, then attaches a fresh replica to each"
          + " in turn while a client writes at a steady rate. Compares sync time, write"
          + " latency before and during the sync, and the master's memory growth (excluding a"
          + " forked child). Then attaches several replicas at once and counts the snapshots."
    })
public final class FullSyncBench implements Callable<Integer> {

  @Option(names = "--keys", description = "Keys.")
  private int keys = 1_000_000;

  @Option(names = "--value", description = "Bytes of a value.")
  private int value = 64;

  @Option(names = "--crowd", description = "Replicas to attach at once; 0 skips this.")
  private int crowd = 5;

  @Mixin private SteadyLoad load = new SteadyLoad();
  @Mixin private ServerKind.Pair servers = new ServerKind.Pair();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("full-sync-bench");
    try (FullSyncRounds mine = new FullSyncRounds(servers.ours(), load, keys, value, folder);
        FullSyncRounds redis = new FullSyncRounds(servers.redis(), load, keys, value, folder)) {
      var all =
          Rounds.untilCalm(
              load.rounds,
              List.of(mine, redis),
              OperationImpact::isCalm,
              (side, n) -> side.round());
      SteadyLoad.compare(all.get(0), all.get(1));
      if (crowd > 0) {
        mine.syncMany(crowd);
        redis.syncMany(crowd);
      }
    }
    return 0;
  }
}
