package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.LoadGenerator.Result;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.Await;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the bundled server's throughput, latency and memory against redis-server. */
@Command(
    name = "server",
    description = {
      "Compares the bundled server with Redis and Valkey using redis-benchmark. Rounds"
          + " alternate between the servers. Prints medians, and the ratio of ours to each. Then"
          + " measures memory per key, as the growth of the whole process."
    })
public final class ServerBench implements Callable<Integer> {

  private static final int KEYS = 100_000;

  /** Enough random writes to create 99% of the keys. */
  private static final int FILLING_REQUESTS = 500_000;

  @Option(names = "--rounds", description = "Rounds of each server.")
  private int rounds = 5;

  @Option(names = "--tests", split = ",", description = "redis-benchmark tests.")
  private List<String> tests = List.of("set", "get", "incr", "lpush", "hset", "zadd", "mset");

  @Option(names = "--pipelines", split = ",", description = "Requests in flight per client.")
  private List<Integer> pipelines = List.of(16, 1);

  @Option(names = "--clients", description = "Clients.")
  private int clients = 50;

  @Option(names = "--value", description = "Bytes of a value.")
  private int value = 64;

  @Option(names = "--seconds", description = "About how long one run takes.")
  private double seconds = 2;

  @Option(names = "--keys", description = "Keys for the memory test; 0 skips it.")
  private int memoryKeys = 2_000_000;

  @Option(names = "--root", description = "Installation directory (default: the current one).")
  private Path root = Path.of("");

  @Mixin private ServerKind.Peers peers = new ServerKind.Peers();

  /** The bundled server first. */
  private final List<ServerProcess> servers = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("server-bench");
    String launcher = root.toAbsolutePath().resolve("bin/sentinel").toString();
    ServerKind bundled = new ServerKind("ours", List.of(launcher, "server"));
    try {
      for (ServerKind kind : peers.after(bundled)) {
        servers.add(kind.start(folder, "master"));
      }
      if (!tests.isEmpty()) {
        printf("test     P server         | requests/s  ratio |   p50 ms |   p99 ms  ratio%n");
      }
      for (int pipeline : pipelines) {
        for (String test : tests) {
          measure(test, pipeline);
        }
      }
      if (memoryKeys > 0) {
        memory();
      }
    } finally {
      servers.forEach(ServerProcess::close);
    }
    return 0;
  }

  private void measure(String test, int pipeline) throws IOException, InterruptedException {
    LoadGenerator load = new LoadGenerator(clients, value, KEYS);
    long requests = load.calibrate(servers.get(0).port, test, pipeline, seconds);
    for (ServerProcess server : servers) {
      load.run(server.port, test, pipeline, requests / 2);
    }
    List<Series<Result>> all =
        Rounds.alternate(
            rounds,
            servers,
            (server, round) -> {
              if (server == servers.get(0)) {
                flush();
              }
              if (test.equals("get")) { // Otherwise only misses would be measured.
                load.run(server.port, "set", 16, FILLING_REQUESTS);
              }
              return load.run(server.port, test, pipeline, requests);
            });
    for (int i = 0; i < all.size(); i++) {
      double rate = all.get(i).median(Result::rate);
      double p99 = all.get(i).median(Result::p99);
      printf(
          "%-6s %3d %-14s | %10.0f %6.2f | %8.3f | %8.3f %6.2f%n",
          test,
          pipeline,
          ServerKind.label(servers.get(i).port),
          rate,
          all.get(0).median(Result::rate) / rate,
          all.get(i).median(Result::p50),
          p99,
          all.get(0).median(Result::p99) / p99);
    }
  }

  private void flush() throws IOException {
    for (ServerProcess server : servers) {
      try (ControlConnection client = new ControlConnection(server.port)) {
        client.call("FLUSHALL");
      }
    }
  }

  private void memory() throws IOException, InterruptedException {
    flush();
    double ours = bytesPerKey(servers.get(0));
    printf(
        "memory per key of 10 bytes with 100 bytes of value, %d keys: ours %.0f%n",
        memoryKeys, ours);
    for (ServerProcess peer : servers.subList(1, servers.size())) {
      double theirs = bytesPerKey(peer);
      printf("  %s: %.0f, ratio %.2f%n", ServerKind.label(peer.port), theirs, ours / theirs);
    }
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
