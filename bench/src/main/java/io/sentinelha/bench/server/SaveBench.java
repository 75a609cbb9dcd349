package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the effect of BGSAVE on write latency and memory. */
@Command(
    name = "save",
    mixinStandardHelpOptions = true,
    description = {
      "Fills the bundled server and redis-server, writes at a steady rate, and compares"
          + " write latency before and during a BGSAVE. Verifies that redis-server loads the"
          + " dump, and that its digest matches the data at the time of the command."
    })
public final class SaveBench implements Callable<Integer> {

  private static final int VALUE_BYTES = 100;

  @Option(names = "--keys", description = "Keys (default ${DEFAULT-VALUE}).")
  private int keys = 2_000_000;

  @Option(names = "--rate", description = "Writes per second (default ${DEFAULT-VALUE}).")
  private int rate = 20_000;

  @Option(
      names = "--seconds",
      description = "How long writes are measured without a save (default ${DEFAULT-VALUE}).")
  private int seconds = 10;

  @Option(
      names = "--rounds",
      description =
          "Saves per server, not counting those with CPU steal (default ${DEFAULT-VALUE}).")
  private int rounds = 3;

  @Mixin private PeerProgram peer = new PeerProgram();

  @Mixin private ServerKind.Bundled ours = new ServerKind.Bundled();

  private final PrintStream out = System.out;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = RunDirectories.create("save-bench");
    List<OperationImpact> mine = measure(ours.kind(), directory);
    List<OperationImpact> redis = measure(ServerKind.redis(peer), directory);
    double quiet = SummaryStatistics.median(mine, OperationImpact::quiet999);
    double during = SummaryStatistics.median(mine, OperationImpact::busy999);
    double duringThere = SummaryStatistics.median(redis, OperationImpact::busy999);
    out.printf(
        Locale.ROOT,
        "medians of p99.9 of writes: ours without a save %.2f ms, during one %.2f ms (ratio %.2f);"
            + " redis during one %.2f ms (ours / redis %.2f); growth of memory: ours %.1f %%%n",
        quiet,
        during,
        during / quiet,
        duringThere,
        during / duringThere,
        100 * SummaryStatistics.median(mine, OperationImpact::growth));
    return 0;
  }

  private List<OperationImpact> measure(ServerKind kind, Path directory)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(directory.resolve(kind.name() + "-data"));
    LowStealRounds all = new LowStealRounds(kind.name(), rounds);
    try (ServerProcess server = kind.start(directory, "master", "--dir", data.toString());
        ControlConnection control = new ControlConnection(server.port)) {
      PipelinedWriter.fill(server.port, keys, VALUE_BYTES);
      try (SteadyWriter writer = new SteadyWriter(server.port, keys, rate, VALUE_BYTES)) {
        Thread.sleep(3_000);
        out.println(kind.name() + ": " + writer.note());
        while (all.needsMore()) {
          OperationImpact round =
              OperationImpact.measure(
                  server, writer, seconds, () -> save(server, control, () -> {}));
          // Save again to verify the dump: no write may fall between the digest and BGSAVE.
          writer.pause(true);
          String digest = control.call("DEBUG", "DIGEST");
          save(server, control, () -> writer.pause(false));
          verify(data, digest);
          print(kind.name(), round);
          all.add(round);
        }
      }
    }
    return all.counted(out);
  }

  private void print(String name, OperationImpact round) {
    out.printf(
        Locale.ROOT,
        "%-5s p99.9 without %.2f ms, during %.2f ms (max %.2f ms), %d writes in %.1f s, memory"
            + " %d MB + %.1f %%, dump equal%s%n",
        name,
        round.quiet999(),
        round.busy999(),
        round.busyMax(),
        round.writes(),
        round.seconds(),
        round.kibBefore() >> 10,
        100 * round.growth(),
        round.stealNote("save"));
  }

  /** Runs a BGSAVE and returns the peak resident memory in KiB; 0 if it finished at once. */
  private static long save(ServerProcess server, ControlConnection control, Runnable onStarted)
      throws IOException, InterruptedException {
    control.call("BGSAVE");
    onStarted.run();
    long peak = 0;
    while ("1".equals(control.info("persistence").get("rdb_bgsave_in_progress"))) {
      peak = Math.max(peak, server.residentKib());
      Thread.sleep(20);
    }
    return peak;
  }

  /** Loads the dump into a separate redis-server and compares its digest. */
  private void verify(Path data, String digest) throws IOException {
    try (ServerProcess twin = ServerKind.redis(peer).start(data, "twin", "--dir", data.toString());
        ControlConnection client = new ControlConnection(twin.port)) {
      if (!client.call("DEBUG", "DIGEST").equals(digest)) {
        throw new IOException("the dump in " + data + " differs from the data at BGSAVE");
      }
    }
  }
}
