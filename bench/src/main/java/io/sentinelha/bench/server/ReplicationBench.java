package io.sentinelha.bench.server;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks a master's throughput with replicas attached, and their lag. */
@Command(
    name = "replication",
    mixinStandardHelpOptions = true,
    description = {
      "Runs redis-benchmark's SET against a master with replicas, alternating between"
          + " the bundled server and redis-server. Prints median throughput and replication"
          + " lag, then the bundled server's SET throughput with sync-replicas 1 and its GET"
          + " throughput with sync-reads yes."
    })
public final class ReplicationBench implements Callable<Integer> {

  @Option(names = "--rounds", description = "Rounds of each server (default ${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Option(names = "--replicas", description = "Replicas per master (default ${DEFAULT-VALUE}).")
  private int replicas = 2;

  @Option(names = "--pipeline", description = "Requests in flight per client (${DEFAULT-VALUE}).")
  private int pipeline = 16;

  @Option(names = "--clients", description = "Clients (default ${DEFAULT-VALUE}).")
  private int clients = 50;

  @Option(names = "--value", description = "Bytes of a value (default ${DEFAULT-VALUE}).")
  private int value = 64;

  @Option(names = "--keys", description = "Keys that are written (default ${DEFAULT-VALUE}).")
  private int keys = 100_000;

  @Option(
      names = "--seconds",
      description = "About how long one run takes (default ${DEFAULT-VALUE}).")
  private double seconds = 5;

  @Mixin private PeerProgram peer = new PeerProgram();

  @Mixin private ServerKind.Bundled ours = new ServerKind.Bundled();

  private final PrintStream out = System.out;

  /** One run, and the lag of a replica during it. */
  private record Run(double rate, double p99, LagProbe.Lag lag) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("replication-bench");
    try (ReplicatedServer mine = ReplicatedServer.start(ours.kind(), replicas, folder);
        ReplicatedServer redis = ReplicatedServer.start(ServerKind.redis(peer), replicas, folder)) {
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
    List<Run> asynchronous = new ArrayList<>();
    List<Run> theirs = new ArrayList<>();
    List<Run> synchronous = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      asynchronous.add(run("ours", load, mine, requests));
      theirs.add(run("redis", load, redis, requests));
      mine.atMaster("CONFIG", "SET", "sync-replicas", "1");
      synchronous.add(run("ours, sync-replicas 1", load, mine, requests));
      mine.atMaster("CONFIG", "SET", "sync-replicas", "0");
    }
    double rate = SummaryStatistics.median(asynchronous, Run::rate);
    out.printf(
        Locale.ROOT,
        "%nmedians of SET, pipeline %d, %d replicas: ours %.0f/s, redis %.0f/s, ratio %.2f%n",
        pipeline,
        replicas,
        rate,
        SummaryStatistics.median(theirs, Run::rate),
        rate / SummaryStatistics.median(theirs, Run::rate));
    lag("ours", asynchronous);
    lag("redis", theirs);
    double confirmed = SummaryStatistics.median(synchronous, Run::rate);
    out.printf(
        Locale.ROOT,
        "sync-replicas 1: ours %.0f/s, of its own without %.2f%n",
        confirmed,
        confirmed / rate);
    measureReads(load, mine, requests);
    // A replica that lags too far is disconnected and resyncs, which would distort the results.
    out.printf(
        "full syncs: ours %d, redis %d, of %d replicas each%n",
        mine.fullSyncs(), redis.fullSyncs(), replicas);
  }

  /** Compares GET with sync-reads to GET with neither sync-reads nor sync-replicas. */
  private void measureReads(LoadGenerator load, ReplicatedServer mine, long requests)
      throws IOException {
    List<LoadGenerator.Result> plain = new ArrayList<>();
    List<LoadGenerator.Result> linearizable = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      plain.add(load.run(mine.port(), "get", pipeline, requests));
      mine.atMaster("CONFIG", "SET", "sync-replicas", "1", "sync-reads", "yes");
      linearizable.add(load.run(mine.port(), "get", pipeline, requests));
      mine.atMaster("CONFIG", "SET", "sync-replicas", "0", "sync-reads", "no");
    }
    double plainRate = SummaryStatistics.median(plain, LoadGenerator.Result::rate);
    double rate = SummaryStatistics.median(linearizable, LoadGenerator.Result::rate);
    out.printf(
        Locale.ROOT,
        "sync-reads yes: GET %.0f/s, plain GET %.0f/s, ratio %.2f%n",
        rate,
        plainRate,
        rate / plainRate);
  }

  private Run run(String name, LoadGenerator load, ReplicatedServer servers, long requests)
      throws IOException, InterruptedException {
    Run run;
    try (LagProbe probe = new LagProbe(servers.port(), servers.replicaPort())) {
      LoadGenerator.Result result = load.run(servers.port(), "set", pipeline, requests);
      run = new Run(result.rate(), result.p99(), probe.finish());
    }
    servers.awaitReplicas();
    out.printf(
        Locale.ROOT,
        "%-21s %9.0f/s, p99 %6.2f ms; replica behind by p50 %.1f ms, p99 %.1f ms, max %.1f ms%n",
        name,
        run.rate,
        run.p99,
        run.lag.p50(),
        run.lag.p99(),
        run.lag.max());
    return run;
  }

  private void lag(String name, List<Run> runs) {
    out.printf(
        Locale.ROOT,
        "lag of a replica, %s: median of p50 %.1f ms, of p99 %.1f ms; longest %.1f ms%n",
        name,
        SummaryStatistics.median(runs, run -> run.lag.p50()),
        SummaryStatistics.median(runs, run -> run.lag.p99()),
        runs.stream().mapToDouble(run -> run.lag.max()).max().orElse(Double.NaN));
  }
}
