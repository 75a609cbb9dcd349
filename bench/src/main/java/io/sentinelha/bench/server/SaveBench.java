package io.sentinelha.bench.server;

import io.sentinelha.bench.figure.Figures;
import io.sentinelha.bench.figure.RunFolders;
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

  @Mixin private ServerKind.Bundled ours = new ServerKind.Bundled();

  private final PrintStream out = System.out;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunFolders.create("save-bench");
    List<Impact> mine = measure(ours.kind(), folder);
    List<Impact> redis = measure(ServerKind.redis(), folder);
    double quiet = Figures.median(mine, Impact::quiet999);
    double during = Figures.median(mine, Impact::busy999);
    double duringThere = Figures.median(redis, Impact::busy999);
    out.printf(
        Locale.ROOT,
        "medians of p99.9 of writes: ours without a save %.2f ms, during one %.2f ms (ratio %.2f);"
            + " redis during one %.2f ms (ours / redis %.2f); growth of memory: ours %.1f %%%n",
        quiet,
        during,
        during / quiet,
        duringThere,
        during / duringThere,
        100 * Figures.median(mine, Impact::growth));
    return 0;
  }

  private List<Impact> measure(ServerKind kind, Path folder)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(folder.resolve(kind.name() + "-data"));
    CalmRounds all = new CalmRounds(kind.name(), rounds);
    try (ServerProcess server = kind.start(folder, "master", "--dir", data.toString());
        ReplicationLink control = new ReplicationLink(server.port)) {
      ChangingWrites.fill(server.port, keys, VALUE_BYTES);
      try (SteadyWriter writer = new SteadyWriter(server.port, keys, rate, VALUE_BYTES)) {
        Thread.sleep(3_000);
        out.println(kind.name() + ": " + writer.note());
        while (all.needsMore()) {
          Impact round =
              Impact.measure(server, writer, seconds, () -> save(server, control, () -> {}));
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

  private void print(String name, Impact round) {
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
  private static long save(ServerProcess server, ReplicationLink control, Runnable onStarted)
      throws IOException, InterruptedException {
    control.call("BGSAVE");
    onStarted.run();
    long most = 0;
    while ("1".equals(control.info("persistence").get("rdb_bgsave_in_progress"))) {
      most = Math.max(most, server.residentKib());
      Thread.sleep(20);
    }
    return most;
  }

  /** Loads the dump into a separate redis-server and compares its digest. */
  private static void verify(Path data, String digest) throws IOException {
    try (ServerProcess twin = ServerKind.redis().start(data, "twin", "--dir", data.toString());
        ReplicationLink client = new ReplicationLink(twin.port)) {
      if (!client.call("DEBUG", "DIGEST").equals(digest)) {
        throw new IOException("the dump in " + data + " differs from the data at BGSAVE");
      }
    }
  }
}
