package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks how long a server needs to get its data back, and with how much memory. */
@Command(
    name = "recovery",
    description =
        "Starts each server from an append-only file of commands and from its own dump, and"
            + " synchronizes an empty replica from it twice. Every process is new, and a start"
            + " counts from its launch. Prints medians, and the ratio of ours to each peer.")
public final class RecoveryBench implements Callable<Integer> {

  private record Recovery(
      String server,
      double aofSeconds,
      double dumpSeconds,
      double loadMib,
      double syncSeconds,
      double secondSyncMib) {}

  @Option(names = "--scale", description = "Size of the data set; 1 is about 470 MB in Redis.")
  private double scale = 1;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds of each server.")
  private int rounds = 3;

  @Mixin private ServerKind.Bundled bundled = new ServerKind.Bundled();
  @Mixin private ServerKind.Peers peers = new ServerKind.Peers();

  private long keys;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = RunDirectories.create("recovery-bench");
    Path commands = directory.resolve("commands.aof");
    keys = MixedDataSet.write(commands, scale);
    List<Series<Recovery>> all =
        Rounds.backAndForth(
            rounds,
            peers.after(bundled.kind()),
            (kind, round) -> measure(kind, directory.resolve(kind + "-" + round), commands));
    Series<Recovery> ours = all.get(0);
    for (Series<Recovery> peer : all.subList(1, all.size())) {
      Report.heading("medians", peer.rounds().get(0).server());
      Report.compare("start from a dump, s", ours, peer, Recovery::dumpSeconds);
      Report.compare("start from an AOF, s", ours, peer, Recovery::aofSeconds);
      Report.compare("full sync, s", ours, peer, Recovery::syncSeconds);
      Report.compare("peak while loading, MiB", ours, peer, Recovery::loadMib);
      Report.compare("peak in second sync, MiB", ours, peer, Recovery::secondSyncMib);
    }
    return 0;
  }

  private Recovery measure(ServerKind kind, Path directory, Path commands) throws IOException {
    Path data = directory.resolve("data");
    Path aof = Files.createDirectories(data.resolve("appendonlydir"));
    Files.createLink(aof.resolve("appendonly.aof.1.base.aof"), commands);
    Files.writeString(
        aof.resolve("appendonly.aof.manifest"), "file appendonly.aof.1.base.aof seq 1 type b\n");
    double aofSeconds;
    long began = System.nanoTime();
    try (ServerProcess server =
            kind.start(directory, "aof", "--dir", data.toString(), "--appendonly", "yes");
        ControlConnection link = new ControlConnection(server.port)) {
      aofSeconds = secondsUntilComplete(began, link);
      link.call("SAVE");
    }
    began = System.nanoTime();
    try (ServerProcess master = kind.start(directory, "master", "--dir", data.toString());
        ControlConnection link = new ControlConnection(master.port)) {
      double dumpSeconds = secondsUntilComplete(began, link);
      double loadMib = peakMib(master);
      try (ServerProcess replica = kind.start(directory, "replica");
          ControlConnection replicaLink = new ControlConnection(replica.port)) {
        double syncSeconds = syncSeconds(replicaLink, master);
        replicaLink.call("REPLICAOF", "NO", "ONE"); // Its new history rules out a partial resync.
        syncSeconds(replicaLink, master);
        if (link.fullSyncs() != 2) {
          throw new IOException(kind + " served " + link.fullSyncs() + " full syncs instead of 2");
        }
        String label = ServerKind.label(master.port);
        Recovery result =
            new Recovery(label, aofSeconds, dumpSeconds, loadMib, syncSeconds, peakMib(replica));
        System.err.println(result);
        return result;
      }
    }
  }

  private double syncSeconds(ControlConnection replica, ServerProcess master) throws IOException {
    long began = System.nanoTime();
    replica.replicateFrom(master.port);
    replica.awaitUp();
    return secondsUntilComplete(began, replica);
  }

  /** Fails unless the server has all keys. */
  private double secondsUntilComplete(long began, ControlConnection server) throws IOException {
    String size = server.call("DBSIZE");
    if (!size.equals(Long.toString(keys))) {
      throw new IOException("DBSIZE is " + size + " instead of " + keys);
    }
    return SummaryStatistics.millis(began, System.nanoTime()) / 1000;
  }

  private static double peakMib(ServerProcess server) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + server.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
        .sum();
  }
}
