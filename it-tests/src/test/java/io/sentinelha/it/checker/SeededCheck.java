package io.sentinelha.it.checker;

import io.sentinelha.group.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import picocli.CommandLine.Option;

/**
 * Runs a check for many seeds: the options, the parallel run, the work directories and the summary.
 * A subclass draws a seed's schedule, of type {@code S}, and runs and judges it.
 */
public abstract class SeededCheck<S> {

  /** The text is one line for a pass. A failure may add details on further lines. */
  public record SeedReport(long seed, boolean passed, String text) {}

  /**
   * How to run the seeds.
   *
   * @param sharedLogs the parent of all work directories; without it, each report names its own
   */
  public record RunSettings(
      Path launcher, boolean keepsLogs, Optional<Path> sharedLogs, Consumer<String> output) {}

  @Option(names = "--seeds", description = "How many schedules to run.")
  private int count;

  @Option(names = "--from", defaultValue = "1", description = "The first of their seeds.")
  private long from;

  @Option(
      names = "--seed",
      paramLabel = "<seeds>",
      split = ",",
      description = "Run only these seeds.")
  private List<Long> chosenSeeds = new ArrayList<>();

  @Option(names = "--parallel", description = "Schedules at the same time.")
  private int parallel;

  @Option(names = "--describe", description = "List the schedules without running them.")
  private boolean describes;

  protected SeededCheck(int defaultCount, int defaultParallel) {
    count = defaultCount;
    parallel = defaultParallel;
  }

  protected abstract S draw(long seed);

  /** Throws an {@link IllegalStateException} if a server of the schedule is not installed. */
  protected abstract void requireServers(S schedule);

  /** Runs and judges one schedule. The directory is deleted after a pass, unless logs are kept. */
  protected abstract SeedReport check(S schedule, Path launcher, Path directory)
      throws IOException, InterruptedException;

  protected String describe(S schedule) {
    return String.valueOf(schedule);
  }

  protected Optional<String> optionError(int seeds, int threads) {
    return seeds < 1 || threads < 1
        ? Optional.of("--seeds and --parallel must be positive")
        : Optional.empty();
  }

  /** Returns what is wrong with the options or the environment. */
  final Optional<String> usageError() {
    return optionError(count, parallel).or(this::missingServer);
  }

  private Optional<String> missingServer() {
    try {
      if (!describes) {
        seeds().forEach(seed -> requireServers(draw(seed)));
      }
      return Optional.empty();
    } catch (IllegalStateException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  private List<Long> seeds() {
    return chosenSeeds.isEmpty()
        ? LongStream.range(from, from + count).boxed().toList()
        : chosenSeeds.stream().distinct().toList();
  }

  /** Does what the options ask for, and returns the exit status. */
  final int execute(Path launcher, boolean keepsLogs)
      throws IOException, InterruptedException, ExecutionException {
    if (describes) {
      seeds().forEach(seed -> System.out.println(describe(draw(seed))));
      return 0;
    }
    return runWithSummary(seeds(), parallel, launcher.toAbsolutePath(), keepsLogs) ? 0 : 1;
  }

  /** Prints a report for each seed and a summary, and returns whether all of them passed. */
  protected boolean runWithSummary(List<Long> seeds, int threads, Path launcher, boolean keepsLogs)
      throws IOException, InterruptedException, ExecutionException {
    var settings = new RunSettings(launcher, keepsLogs, Optional.empty(), System.out::println);
    List<Long> failed = run(seeds, threads, settings).stream().map(SeedReport::seed).toList();
    System.out.println(
        failed.isEmpty()
            ? "PASSED: all %d seeds".formatted(seeds.size())
            : "FAILED: %d of %d seeds: %s".formatted(failed.size(), seeds.size(), failed));
    return failed.isEmpty();
  }

  /** Reports on each seed as it ends, and returns the reports of those that failed. */
  public final List<SeedReport> run(List<Long> seeds, int threads, RunSettings settings)
      throws InterruptedException, ExecutionException {
    List<Callable<SeedReport>> jobs = new ArrayList<>();
    for (long seed : seeds) {
      jobs.add(() -> runSeed(seed, settings));
    }
    return ParallelTasks.run(jobs, threads).stream().filter(report -> !report.passed()).toList();
  }

  private SeedReport runSeed(long seed, RunSettings settings)
      throws IOException, InterruptedException {
    ScratchDirectory scratch =
        settings.sharedLogs().isPresent()
            ? new ScratchDirectory(settings.sharedLogs().get().resolve("seed-" + seed))
            : ScratchDirectory.create();
    SeedReport report = check(draw(seed), settings.launcher(), scratch.directory());
    boolean keepsLogs = settings.keepsLogs() || !report.passed();
    if (keepsLogs && settings.sharedLogs().isEmpty()) {
      String lines = report.text().endsWith("\n") ? report.text() : report.text() + "\n";
      report =
          new SeedReport(seed, report.passed(), lines + "logs are kept in " + scratch.directory());
    }
    settings.output().accept(report.text());
    if (!keepsLogs) {
      scratch.close();
    }
    return report;
  }
}
