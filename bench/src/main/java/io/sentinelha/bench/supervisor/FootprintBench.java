package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks an idle supervisor's startup time, query time and memory. */
@Command(
    name = "footprint",
    description =
        "Start time, query time, idle memory and rate of master lookups, with one master.")
public final class FootprintBench implements Callable<Integer> {

  /** The expected exit status of {@code status}, since the master has no replica. */
  private static final int CRITICAL = 5;

  @Option(
      names = "--launcher",
      description = "Launcher to measure, such as that of an unpacked release.")
  private Path launcher = Path.of("bin", "sentinel");

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Starts and queries of each.")
  private int rounds = 10;

  @Option(
      names = "--idle",
      converter = PositiveIntConverter.class,
      description = "Seconds before memory is read.")
  private int idleSeconds = 600;

  @Option(
      names = "--lookups",
      converter = PositiveIntConverter.class,
      description = "Lookups, or pipelines of them, in each round.")
  private int lookups = 20_000;

  private interface Measurement {
    double take() throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    String program = launcher.toAbsolutePath().toString();
    try (ScratchDirectory scratch = ScratchDirectory.create();
        ServerProcess master = start(scratch, "master", "save \"\"", "redis-server", "s.conf");
        ServerProcess ours = start(scratch, "ours", monitor("a", master), program, "s.conf");
        ServerProcess redis =
            start(scratch, "redis", monitor("b", master), "redis-server", "s.conf", "--sentinel")) {
      Report.heading("median of " + rounds, "redis-sentinel");
      compare("first answer, ms", () -> restart(ours), () -> restart(redis));
      for (String query : List.of("masters", "status")) {
        compare(
            query + ", ms",
            () -> run(program, query, "-p", "" + ours.port),
            () -> run("redis-cli", "-p", "" + redis.port, "sentinel", "masters"));
      }
      System.out.println("idle for " + idleSeconds + " s ...");
      TimeUnit.SECONDS.sleep(idleSeconds);
      Report.compare("resident, MiB", ours.residentKib() / 1024.0, redis.residentKib() / 1024.0);
      compareLookups(ours, redis, 1);
      compareLookups(ours, redis, 16);
    }
    return 0;
  }

  private void compareLookups(ServerProcess ours, ServerProcess redis, int pipeline)
      throws IOException, InterruptedException {
    compare(
        "lookups/s, pipeline " + pipeline,
        () -> lookupRate(ours, "a", pipeline),
        () -> lookupRate(redis, "b", pipeline));
  }

  private double lookupRate(ServerProcess supervisor, String master, int pipeline)
      throws IOException {
    List<String> lookup = List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", master);
    return new LoadGenerator(50, 1, 1)
        .run(supervisor.port, lookup, pipeline, (long) lookups * pipeline)
        .rate();
  }

  private static String monitor(String name, ServerProcess master) {
    return "sentinel monitor " + name + " 127.0.0.1 " + master.port + " 1";
  }

  private static ServerProcess start(
      ScratchDirectory scratch, String name, String line, String... command) throws IOException {
    int port = Ports.free(1).get(0);
    Path home = Files.createDirectory(scratch.directory().resolve(name));
    Files.write(home.resolve("s.conf"), List.of("bind 127.0.0.1", "port " + port, line));
    ServerProcess process = ServerProcess.start(List.of(command), home, name, port);
    Await.ready(port);
    return process;
  }

  private static double restart(ServerProcess supervisor) throws IOException, InterruptedException {
    supervisor.kill();
    long began = System.nanoTime();
    supervisor.restart();
    Await.ready(supervisor.port);
    return (System.nanoTime() - began) / 1e6;
  }

  private static double run(String... command) throws IOException, InterruptedException {
    long began = System.nanoTime();
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    if (process.getInputStream().readAllBytes().length == 0) {
      throw new IOException(String.join(" ", command) + " gave no answer");
    }
    if (process.waitFor() != 0 && process.exitValue() != CRITICAL) {
      throw new IOException(String.join(" ", command) + " ended with " + process.exitValue());
    }
    return (System.nanoTime() - began) / 1e6;
  }

  private void compare(String what, Measurement ours, Measurement redis)
      throws IOException, InterruptedException {
    var all = Rounds.alternate(rounds, List.of(ours, redis), (side, round) -> side.take());
    Report.compare(what, all.get(0), all.get(1), Double::doubleValue);
  }
}
