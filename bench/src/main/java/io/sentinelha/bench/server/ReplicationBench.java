package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks a master's throughput with replicas attached, and their lag. */
@Command(
    name = "replication",
    description = {
      "Runs redis-benchmark's SET against a master with replicas, alternating between"
          + " the bundled server and redis-server. Prints median throughput and replication"
          + " lag, then the bundled server's SET throughput with sync-replicas 1 and its GET"
          + " throughput with sync-reads yes."
    })
public final class ReplicationBench implements Callable<Integer> {

  @Option(names = "--rounds", description = "Rounds of each server.")
  private int rounds = 5;

  @Option(names = "--replicas", description = "Replicas per master.")
  private int replicas = 2;

  @Option(names = "--pipeline", description = "Requests in flight per client.")
  private int pipeline = 16;

  @Option(names = "--clients", description = "Clients.")
  private int clients = 50;

  @Option(names = "--value", description = "Bytes of a value.")
  private int value = 64;

  @Option(names = "--keys", description = "Keys that are written.")
  private int keys = 100_000;

  @Option(names = "--seconds", description = "About how long one run takes.")
  private double seconds = 5;

  @Mixin private ServerKind.Pair kinds = new ServerKind.Pair();

  private record Variant(String name, ReplicatedServer servers, boolean isSynchronous) {}

  /** One run, and the lag of a replica during it. */
  private record Run(double rate, double p99, LagProbe.Lag lag) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("replication-bench");
    try (ReplicatedServer mine = ReplicatedServer.start(kinds.ours(), replicas, folder);
        ReplicatedServer redis = ReplicatedServer.start(kinds.redis(), replicas, folder)) {
      measure(mine, redis);
    }
    return 0;
  }

  private void measure(ReplicatedServer mine, ReplicatedServer redis)
      throws IOException, InterruptedException {
    LoadGenerator load = new LoadGenerator(clients, value, keys);
    long requests = load.calibrate(mine.port(), "set", pipeline, seconds);
    mine.awaitReplicas();
    load.run(redis.port(), "set", pipeline, requests / 2);
    redis.awaitReplicas();
    List<Variant> variants =
        List.of(
            new Variant("ours", mine, false),
            new Variant("redis", redis, false),
            new Variant("ours, sync-replicas 1", mine, true));
    var all = Rounds.alternate(rounds, variants, (variant, n) -> run(variant, load, requests));
    Series<Run> ours = all.get(0);
    Series<Run> theirs = all.get(1);
    Report.heading("pipeline " + pipeline + ", " + replicas + " replicas", "redis");
    Report.compare("median of SET/s", ours, theirs, Run::rate);
    Report.compare("median of lag p50, ms", ours, theirs, run -> run.lag.p50());
    Report.compare("median of lag p99, ms", ours, theirs, run -> run.lag.p99());
    Report.compare("longest lag, ms", longestLag(ours), longestLag(theirs));
    double confirmed = all.get(2).median(Run::rate);
    printf(
        "sync-replicas 1: ours %.0f/s, of its own without %.2f%n",
        confirmed, confirmed / ours.median(Run::rate));
    measureReads(load, mine, requests);
    // A replica that lags too far is disconnected and resyncs, which would distort the results.
    printf(
        "full syncs: ours %d, redis %d, of %d replicas each%n",
        mine.fullSyncs(), redis.fullSyncs(), replicas);
  }

  /** Compares GET with sync-reads to GET with neither sync-reads nor sync-replicas. */
  private void measureReads(LoadGenerator load, ReplicatedServer mine, long requests)
      throws IOException, InterruptedException {
    var all =
        Rounds.alternate(
            rounds,
            List.of(false, true),
            (isSync, round) -> {
              mine.atMaster(
                  "CONFIG",
                  "SET",
                  "sync-replicas",
                  isSync ? "1" : "0",
                  "sync-reads",
                  isSync ? "yes" : "no");
              return load.run(mine.port(), "get", pipeline, requests);
            });
    double plainRate = all.get(0).median(LoadGenerator.Result::rate);
    double rate = all.get(1).median(LoadGenerator.Result::rate);
    printf(
        "sync-reads yes: GET %.0f/s, plain GET %.0f/s, ratio %.2f%n",
        rate, plainRate, rate / plainRate);
  }

  private static double longestLag(Series<Run> runs) {
    return runs.summary(run -> run.lag.max()).max();
  }

  private Run run(Variant variant, LoadGenerator load, long requests)
      throws IOException, InterruptedException {
    ReplicatedServer servers = variant.servers;
    if (variant.isSynchronous) {
      servers.atMaster("CONFIG", "SET", "sync-replicas", "1");
    }
    Run run;
    try (LagProbe probe = new LagProbe(servers.port(), servers.replicaPort())) {
      LoadGenerator.Result result = load.run(servers.port(), "set", pipeline, requests);
      run = new Run(result.rate(), result.p99(), probe.finish());
    }
    servers.awaitReplicas();
    if (variant.isSynchronous) {
      servers.atMaster("CONFIG", "SET", "sync-replicas", "0");
    }
    printf(
        "%-21s %9.0f/s, p99 %6.2f ms; replica behind by p50 %.1f ms, p99 %.1f ms, max %.1f ms%n",
        variant.name, run.rate, run.p99, run.lag.p50(), run.lag.p99(), run.lag.max());
    return run;
  }
}
