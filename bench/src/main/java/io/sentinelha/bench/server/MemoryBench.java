package io.sentinelha.bench.server;

import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks memory use and latency while values are overwritten with different lengths. */
@Command(
    name = "memory",
    description =
        "Fills the bundled server and redis-server, then overwrites values at random with"
            + " other lengths at full speed, while another client sends a PING every millisecond.")
public final class MemoryBench implements Callable<Integer> {
  private record Result(
      double bytesPerValue, double mostMib, double rate, double p99, double longest) {}

  private static final Result SKIPPED =
      new Result(Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

  @Option(names = "--values", description = "Number of values.")
  private int values = 3_000_000;

  @Option(
      names = "--bytes",
      description = "Initial value size; overwrites use 0.63 to 1.4 times that.")
  private int bytes = 300;

  @Option(names = "--shape", description = "One of ${COMPLETION-CANDIDATES}.")
  private PipelinedWriter.Shape shape = PipelinedWriter.Shape.STRINGS;

  @Option(names = "--seconds", description = "Duration of overwriting, per server.")
  private int seconds = 120;

  @Mixin private ServerKind.Pair servers = new ServerKind.Pair();

  @Option(names = "--only-ours", description = "Skip redis-server.")
  private boolean onlyOurs;

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    Path folder = RunDirectories.create("memory-bench");
    Result ours = measure(servers.ours(), folder);
    Result redis = onlyOurs ? SKIPPED : measure(servers.redis(), folder);
    Report.heading("", "redis");
    Report.compare("fresh, bytes per value", ours.bytesPerValue, redis.bytesPerValue);
    Report.compare("most resident, MiB", ours.mostMib, redis.mostMib);
    Report.compare("writes/s", ours.rate, redis.rate);
    Report.compare("PING p99, ms", ours.p99, redis.p99);
    Report.compare("longest PING, ms", ours.longest, redis.longest);
    return 0;
  }

  private Result measure(ServerKind kind, Path folder)
      throws IOException, InterruptedException, ExecutionException {
    try (ServerProcess server = kind.start(folder, "master")) {
      System.err.printf("%s: filling, then overwriting for %d s%n", kind.name(), seconds);
      long empty = server.residentKib();
      try (PipelinedWriter writes = new PipelinedWriter(server.port, shape)) {
        for (int i = 0; i < values; i++) {
          writes.write(i, bytes);
        }
      }
      long fresh = server.residentKib();
      FutureTask<Long> written = new FutureTask<>(() -> overwrite(server.port));
      new Thread(written, "writer").start();
      long most = fresh;
      DoubleStream.Builder millis = DoubleStream.builder();
      try (RespClient client = new RespClient(server.port, 1000)) {
        for (int i = 0; !written.isDone(); i++) {
          long begin = System.nanoTime();
          client.send("PING");
          client.receive(60_000);
          millis.add((System.nanoTime() - begin) / 1e6);
          most = i % 500 == 0 ? Math.max(most, server.residentKib()) : most;
          Thread.sleep(1);
        }
      }
      double[] sorted = millis.build().sorted().toArray();
      return new Result(
          1024.0 * (fresh - empty) / values,
          most / 1024.0,
          (double) written.get() / seconds,
          sorted[(int) (0.99 * sorted.length)],
          sorted[sorted.length - 1]);
    }
  }

  private long overwrite(int port) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long count = 0;
    try (PipelinedWriter writes = new PipelinedWriter(port, shape)) {
      for (; count % 100 != 0 || System.nanoTime() < end; count++) {
        writes.write(random.nextInt(values), bytes * random.nextInt(190, 421) / 300);
      }
    }
    return count;
  }
}
