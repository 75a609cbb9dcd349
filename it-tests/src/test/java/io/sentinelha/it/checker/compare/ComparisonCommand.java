package io.sentinelha.it.checker.compare;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.it.checker.compare.ScenarioJudge.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import picocli.CommandLine.Option;

/** The options of {@code bin/checker compare}, and its output. */
public final class ComparisonCommand {

  /** With more, a process's block of ports could be reused while a scenario still holds some. */
  private static final int MAX_PARALLEL = 12;

  @Option(names = "--seeds", defaultValue = "150", description = "How many scenarios to run.")
  private int count;

  @Option(names = "--from", defaultValue = "1", description = "The first of their seeds.")
  private long from;

  @Option(names = "--seed", split = ",", description = "Run only these seeds.")
  private List<Long> seeds = new ArrayList<>();

  @Option(
      names = "--incidents",
      description = "1 or 2 in every scenario. Default: one for odd seeds, two for even ones.")
  private Optional<Integer> incidents = Optional.empty();

  @Option(
      names = "--no-procedures",
      description = "Draw incidents for all seeds. --incidents and --remedy imply this.")
  private boolean omitsProcedures;

  @Option(names = "--parallel", defaultValue = "8", description = "Scenarios at the same time.")
  private int parallel;

  @Option(names = "--describe", description = "List the scenarios without running them.")
  private boolean describes;

  @Option(
      names = "--remedy",
      description =
          "Do not compare; require that the command printed by 'sentinel status' ends each outage.")
  private boolean appliesRemedies;

  /** Returns what is wrong with the options or the environment. */
  public Optional<String> usageError() {
    if (count < 1 || parallel < 1 || parallel > MAX_PARALLEL) {
      return Optional.of("--seeds must be positive, and --parallel from 1 to " + MAX_PARALLEL);
    }
    if (incidents.filter(n -> n != 1 && n != 2).isPresent()) {
      return Optional.of("--incidents must be 1 or 2");
    }
    try {
      if (!describes) {
        scenarios().forEach(scenario -> scenario.topology().binary().path());
      }
      return Optional.empty();
    } catch (IllegalStateException missingServer) {
      return Optional.ofNullable(missingServer.getMessage());
    }
  }

  private List<ComparedScenario> scenarios() {
    List<Long> all =
        seeds.isEmpty() ? LongStream.range(from, from + count).boxed().toList() : seeds;
    return all.stream().distinct().map(this::draw).toList();
  }

  private ComparedScenario draw(long seed) {
    boolean drawsProcedures = !omitsProcedures && !appliesRemedies && incidents.isEmpty();
    return drawsProcedures && ProcedureGenerator.hasProcedure(seed)
        ? ProcedureGenerator.draw(seed)
        : ScenarioGenerator.draw(seed, incidents.orElse(2 - Math.floorMod(seed, 2)));
  }

  /** Prints a line for each scenario and a summary, and returns whether all of them passed. */
  public boolean run(Path launcher, boolean keepsLogs)
      throws IOException, InterruptedException, ExecutionException {
    List<ComparedScenario> scenarios = scenarios();
    if (describes) {
      scenarios.forEach(scenario -> System.out.println(scenario.seed() + ": " + scenario));
      return true;
    }
    long start = System.nanoTime();
    Path logs = ScratchDirectory.create().directory();
    System.out.println("logs in " + logs);
    List<Callable<Report>> jobs = new ArrayList<>();
    for (ComparedScenario scenario : scenarios) {
      Path directory = logs.resolve("seed-" + scenario.seed());
      var judge = new ScenarioJudge(launcher.toAbsolutePath(), scenario, directory);
      jobs.add(() -> runAndPrint(judge, keepsLogs));
    }
    ExecutorService pool = Executors.newFixedThreadPool(parallel);
    List<Report> reports = new ArrayList<>();
    try {
      for (Future<Report> report : pool.invokeAll(jobs)) {
        reports.add(report.get());
      }
    } finally {
      pool.shutdownNow();
    }
    boolean passed = reports.stream().noneMatch(Report::isFailure);
    ObjectNode summary = summary(scenarios, reports);
    summary.put("seconds", (System.nanoTime() - start) / 1_000_000_000);
    if (passed && !keepsLogs) {
      Files.delete(logs);
    } else {
      summary.put("logs", logs.toString());
    }
    System.out.println(summary);
    return passed;
  }

  private Report runAndPrint(ScenarioJudge judge, boolean keepsLogs) throws InterruptedException {
    Report report;
    try {
      report = appliesRemedies ? judge.applyRemedies() : judge.compare();
    } catch (IOException | ExecutionException | IllegalStateException e) {
      String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      report = new Report("ABORTED", true, "no result", List.of("aborted: " + reason));
    }
    System.out.printf(
        "%-12s %d: %s | %s%s%n",
        report.grade(),
        judge.scenario().seed(),
        judge.scenario(),
        report.figures(),
        report.remarks().isEmpty() ? "" : " | " + String.join("; ", report.remarks()));
    if (!report.isFailure() && !keepsLogs) {
      new ScratchDirectory(judge.directory()).close();
    }
    return report;
  }

  /** Counts the grades, and lists the seeds that failed and those of each kind of remark. */
  private static ObjectNode summary(List<ComparedScenario> scenarios, List<Report> reports) {
    ObjectNode summary = JsonNodeFactory.instance.objectNode().put("scenarios", scenarios.size());
    ObjectNode grades = summary.putObject("grades");
    var failed = summary.putArray("failed");
    ObjectNode differences = summary.putObject("differences");
    for (int i = 0; i < reports.size(); i++) {
      Report report = reports.get(i);
      long seed = scenarios.get(i).seed();
      grades.put(report.grade(), grades.path(report.grade()).asInt() + 1);
      if (report.isFailure()) {
        failed.add(seed);
      }
      report.remarks().stream()
          .map(remark -> remark.split(":", -1)[0])
          .distinct()
          .forEach(kind -> differences.withArrayProperty(kind).add(seed));
    }
    return summary;
  }
}
