package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the effect of BGSAVE on write latency and memory. */
@Command(
    name = "save",
    description = {
      "Fills the bundled server and redis-server, writes at a steady rate, and compares"
          + " write latency before and during a BGSAVE. Verifies that redis-server loads the"
          + " dump, and that its digest matches the data at the time of the command."
    })
public final class SaveBench implements Callable<Integer> {

  private static final int VALUE_BYTES = 100;

  @Option(names = "--keys", description = "Keys.")
  private int keys = 2_000_000;

  @Mixin private SteadyLoad load = new SteadyLoad();
  @Mixin private ServerKind.Pair servers = new ServerKind.Pair();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = RunDirectories.create("save-bench");
    SteadyLoad.compare(measure(servers.ours(), directory), measure(servers.redis(), directory));
    return 0;
  }

  private Series<OperationImpact> measure(ServerKind kind, Path directory)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(directory.resolve(kind.name() + "-data"));

    try (ServerProcess server = kind.start(directory, "master", "--dir", data.toString());
        ControlConnection control = new ControlConnection(server.port)) {
      PipelinedWriter.fill(server.port, keys, VALUE_BYTES);
      try (SteadyWriter writer = new SteadyWriter(server.port, keys, load.rate, VALUE_BYTES)) {
        Thread.sleep(3_000);
        printf("%s: %s%n", kind, writer.note());
        Rounds.Measurement<ServerKind, OperationImpact> saveAndVerify =
            (_, number) -> {
              OperationImpact round =
                  OperationImpact.measure(
                      server, writer, load.seconds, () -> save(server, control, () -> {}));
              // Save again to verify the dump: no write may fall between the digest and BGSAVE.
              writer.pause(true);
              String digest = control.call("DEBUG", "DIGEST");
              save(server, control, () -> writer.pause(false));
              verify(data, digest);
              load.print(kind, "save", round, "dump equal");
              return round;
            };
        return Rounds.untilCalm(load.rounds, List.of(kind), OperationImpact::isCalm, saveAndVerify)
            .get(0);
      }
    }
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
    try (ServerProcess twin = servers.redis().start(data, "twin", "--dir", data.toString());
        ControlConnection client = new ControlConnection(twin.port)) {
      if (!client.call("DEBUG", "DIGEST").equals(digest)) {
        throw new IOException("the dump in " + data + " differs from the data at BGSAVE");
      }
    }
  }
}
