package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks startup time and memory with a large ACL file. */
@Command(
    name = "users",
    description =
        "Starts the bundled server and redis-server in turn with an aclfile in which each"
            + " user has its own password and key pattern. Compares the time to the first reply,"
            + " and resident memory.")
public final class UsersBench implements Callable<Integer> {

  private record Start(double millis, double mib) {}

  @Option(names = "--users", description = "Number of users.")
  private int users = 100_000;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Starts of each server.")
  private int rounds = 7;

  @Mixin private ServerKind.Pair servers = new ServerKind.Pair();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("users-bench");
    Path file = folder.resolve("users.acl");
    Files.write(file, IntStream.range(0, users).mapToObj(UsersBench::line).toList());
    List<ServerKind> kinds = List.of(servers.ours(), servers.redis());
    var all = Rounds.alternate(rounds, kinds, (kind, round) -> start(kind, round, folder, file));
    Files.delete(file);
    Report.heading("medians", "redis");
    Report.compare("first answer, ms", all.get(0), all.get(1), Start::millis);
    Report.compare("resident, MiB", all.get(0), all.get(1), Start::mib);
    return 0;
  }

  private static String line(int number) {
    return "user u%1$d on >p%1$d ~k%1$d:* +@read +set".formatted(number);
  }

  private Start start(ServerKind kind, int round, Path folder, Path file) throws IOException {
    System.err.printf("%s: round %d of %d%n", kind, round, rounds);
    long began = System.nanoTime();
    try (ServerProcess server = kind.start(folder, "master", "--aclfile", file.toString())) {
      return new Start(
          SummaryStatistics.millis(began, System.nanoTime()), server.residentKib() / 1024.0);
    }
  }
}
