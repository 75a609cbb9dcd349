package io.sentinelha.bench.server;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks the bundled server's throughput, latency and memory against redis-server. */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the bundled server with redis-server using redis-benchmark. Rounds"
          + " alternate between the two, and medians and ratios are printed. Then measures"
          + " memory per key, as the growth of the whole process."
    })
public final class ServerBench implements Callable<Integer> {

  private static final int KEYS = 100_000;

  /** Enough random writes to create 99% of the keys. */
  private static final int FILLING_REQUESTS = 500_000;

  @Option(names = "--rounds", description = "Rounds of each server (default ${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Option(
      names = "--tests",
      split = ",",
      description = "redis-benchmark tests (default ${DEFAULT-VALUE}).")
  private List<String> tests = List.of("set", "get", "incr", "lpush", "hset", "zadd", "mset");

  @Option(names = "--pipelines", split = ",", description = "Requests in flight per client.")
  private List<Integer> pipelines = List.of(16, 1);

  @Option(names = "--clients", description = "Clients (default ${DEFAULT-VALUE}).")
  private int clients = 50;

  @Option(names = "--value", description = "Bytes of a value (default ${DEFAULT-VALUE}).")
  private int value = 64;

  @Option(
      names = "--seconds",
      description = "About how long one run takes (default ${DEFAULT-VALUE}).")
  private double seconds = 2;

  @Option(
      names = "--keys",
      description = "Keys for the memory test; 0 skips it (default ${DEFAULT-VALUE}).")
  private int memoryKeys = 2_000_000;

  @Option(names = "--root", description = "Installation directory (default: the current one).")
  private Path root = Path.of("");

  private final PrintStream out = System.out;
  private int portOfOurs;
  private int portOfRedis;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("server-bench");
    String launcher = root.toAbsolutePath().resolve("bin/sentinel").toString();
    ServerKind bundled = new ServerKind("ours", List.of(launcher, "server"));
    try (ServerProcess ours = bundled.start(folder, "master");
        ServerProcess redis = ServerKind.redis().start(folder, "master")) {
      portOfOurs = ours.port;
      portOfRedis = redis.port;
      if (!tests.isEmpty()) {
        out.println(
            "test     P |     ours/s    redis/s  ratio | p50 ours    redis | p99 ours    redis  ratio");
      }
      for (int pipeline : pipelines) {
        for (String test : tests) {
          measure(test, pipeline);
        }
      }
      if (memoryKeys > 0) {
        memory(ours, redis);
      }
    }
    return 0;
  }

  private void measure(String test, int pipeline) throws IOException, InterruptedException {
    LoadGenerator load = new LoadGenerator(clients, value, KEYS);
    long requests = load.calibrate(portOfOurs, test, pipeline, seconds);
    load.run(portOfRedis, test, pipeline, requests / 2);
    List<LoadGenerator.Result> ours = new ArrayList<>();
    List<LoadGenerator.Result> redis = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      flush();
      if (test.equals("get")) { // Otherwise only misses would be measured.
        load.run(portOfOurs, "set", 16, FILLING_REQUESTS);
        load.run(portOfRedis, "set", 16, FILLING_REQUESTS);
      }
      ours.add(load.run(portOfOurs, test, pipeline, requests));
      redis.add(load.run(portOfRedis, test, pipeline, requests));
    }
    double rateOurs = SummaryStatistics.median(ours, LoadGenerator.Result::rate);
    double rateRedis = SummaryStatistics.median(redis, LoadGenerator.Result::rate);
    double p99Ours = SummaryStatistics.median(ours, LoadGenerator.Result::p99);
    double p99Redis = SummaryStatistics.median(redis, LoadGenerator.Result::p99);
    out.printf(
        Locale.ROOT,
        "%-6s %3d | %10.0f %10.0f %6.2f | %8.3f %8.3f | %8.3f %8.3f %6.2f%n",
        test,
        pipeline,
        rateOurs,
        rateRedis,
        rateOurs / rateRedis,
        SummaryStatistics.median(ours, LoadGenerator.Result::p50),
        SummaryStatistics.median(redis, LoadGenerator.Result::p50),
        p99Ours,
        p99Redis,
        p99Ours / p99Redis);
  }

  private void flush() throws IOException, InterruptedException {
    for (int port : List.of(portOfOurs, portOfRedis)) {
      try (RespClient client = new RespClient(port, 1000)) {
        client.call("FLUSHALL");
      }
    }
  }

  private void memory(ServerProcess ours, ServerProcess redis)
      throws IOException, InterruptedException {
    flush();
    double mine = bytesPerKey(ours);
    double theirs = bytesPerKey(redis);
    out.printf(
        Locale.ROOT,
        "memory per key of 10 bytes with 100 bytes of value, %d keys: ours %.0f, redis %.0f, ratio"
            + " %.2f%n",
        memoryKeys,
        mine,
        theirs,
        mine / theirs);
  }

  /** Restarts the server first, because it would reuse memory from the earlier runs. */
  private double bytesPerKey(ServerProcess server) throws IOException, InterruptedException {
    server.terminate(20);
    server.restart();
    Await.ready(server.port);
    long empty = server.residentKib();
    PipelinedWriter.fill(server.port, memoryKeys, 100);
    Thread.sleep(2_000);
    return 1024.0 * (server.residentKib() - empty) / memoryKeys;
  }
}
