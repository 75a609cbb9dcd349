package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks startup time and memory with a large ACL file. */
@Command(
    name = "users",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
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

  @Mixin private PeerProgram peer = new PeerProgram();

  @Mixin private ServerKind.Bundled bundled = new ServerKind.Bundled();

  @Override
  public Integer call() throws IOException {
    Path folder = RunDirectories.create("users-bench");
    Path file = folder.resolve("users.acl");
    Files.write(file, IntStream.range(0, users).mapToObj(UsersBench::line).toList());
    List<Start> ours = new ArrayList<>();
    List<Start> redis = new ArrayList<>();
    for (int i = 1; i <= rounds; i++) {
      System.err.printf("round %d of %d%n", i, rounds);
      ours.add(start(bundled.kind(), folder, file));
      redis.add(start(ServerKind.redis(peer), folder, file));
    }
    Files.delete(file);
    System.out.println("medians               ours    redis  ratio");
    print("first answer, ms", ours, redis, Start::millis);
    print("resident, MiB", ours, redis, Start::mib);
    return 0;
  }

  private static String line(int number) {
    return "user u%1$d on >p%1$d ~k%1$d:* +@read +set".formatted(number);
  }

  private static Start start(ServerKind kind, Path folder, Path file) throws IOException {
    long began = System.nanoTime();
    try (ServerProcess server = kind.start(folder, "master", "--aclfile", file.toString())) {
      return new Start(
          SummaryStatistics.millis(began, System.nanoTime()), server.residentKib() / 1024.0);
    }
  }

  private static void print(
      String what, List<Start> ours, List<Start> redis, ToDoubleFunction<Start> figure) {
    double mine = SummaryStatistics.median(ours, figure);
    double theirs = SummaryStatistics.median(redis, figure);
    System.out.printf(Locale.ROOT, "%-17s %8.0f %8.0f %6.2f%n", what, mine, theirs, mine / theirs);
  }
}
