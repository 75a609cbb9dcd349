package io.sentinelha.it.checker.compare;

import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.it.checker.SeededCheck;
import io.sentinelha.it.checker.compare.ScenarioJudge.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code bin/checker compare}: grades each scenario, and prints a summary in JSON. */
public final class ComparisonCheck extends SeededCheck<ComparedScenario> {

  /** The help for the common options, in this check's terms. */
  public static final ResourceBundle HELP =
      new ListResourceBundle() {
        @Override
        protected Object[][] getContents() {
          return new Object[][] {
            {"seeds", "How many scenarios to run."},
            {"parallel", "Scenarios at the same time."},
            {"describe", "List the scenarios without running them."}
          };
        }
      };

  /** With more, the outside servers of the scenarios could run out of ports. */
  private static final int MAX_PARALLEL = 12;

  @Option(
      names = "--old",
      paramLabel = "<launcher>",
      description = "The bin/sentinel of the second peer. Default: a build of the last release.")
  private Optional<Path> old = Optional.empty();

  @Option(names = "--no-old", description = "Compare only with redis-sentinel.")
  private boolean omitsOld;

  @Option(
      names = "--no-surroundings",
      description = "Draw no host names, users, second group or further changes of monitor lines.")
  private boolean omitsSurroundings;

  @Option(
      names = "--incidents",
      description = "1 or 2 in every scenario. Default: one for odd seeds, two for even ones.")
  private Optional<Integer> incidents = Optional.empty();

  @Option(
      names = "--no-procedures",
      description = "Draw incidents for all seeds. --incidents and --remedy imply this.")
  private boolean omitsProcedures;

  @Option(
      names = "--remedy",
      description =
          "Do not compare; require that the command printed by 'sentinel status' ends each outage."
              + " Implies --no-surroundings.")
  private boolean appliesRemedies;

  private final Map<Long, Report> reports = new ConcurrentHashMap<>();
  private final SeedAdmission admission = new SeedAdmission();

  ComparisonCheck() {
    super(/* defaultCount= */ 150, /* defaultParallel= */ 5);
  }

  @Override
  protected Optional<String> optionError(int seeds, int threads) {
    if (seeds < 1 || threads < 1 || threads > MAX_PARALLEL) {
      return Optional.of("--seeds must be positive, and --parallel from 1 to " + MAX_PARALLEL);
    }
    if (old.isPresent() && (omitsOld || appliesRemedies)) {
      return Optional.of("--old cannot be combined with --no-old or --remedy");
    }
    if (old.filter(path -> !Files.isRegularFile(path) || !Files.isExecutable(path)).isPresent()) {
      return Optional.of(old.get() + " is not an executable file");
    }
    return incidents.filter(n -> n != 1 && n != 2).map(n -> "--incidents must be 1 or 2");
  }

  @Override
  protected void requireServers(ComparedScenario scenario) {
    var _ = scenario.topology().binary().path();
    if (scenario.surroundings().usesNames() && !GroupNames.IS_ISOLATED) {
      throw new IllegalStateException("host names need the namespaces that bin/checker makes");
    }
  }

  @Override
  protected String describe(ComparedScenario scenario) {
    return scenario.seed() + ": " + scenario;
  }

  @Override
  protected ComparedScenario draw(long seed) {
    boolean drawsProcedures = !omitsProcedures && !appliesRemedies && incidents.isEmpty();
    ComparedScenario plain =
        drawsProcedures && ProcedureGenerator.hasProcedure(seed)
            ? ProcedureGenerator.draw(seed)
            : ScenarioGenerator.draw(seed, incidents.orElse(2 - Math.floorMod(seed, 2)));
    return omitsSurroundings || appliesRemedies
        ? plain
        : SurroundingsGenerator.surround(plain, drawsProcedures);
  }

  @Override
  protected boolean runWithSummary(List<Long> seeds, int threads, Path launcher, boolean keepsLogs)
      throws IOException, InterruptedException, ExecutionException {
    long start = System.nanoTime();
    Path logs = ScratchDirectory.create().directory();
    System.out.println("logs in " + logs);
    var settings = new RunSettings(launcher, keepsLogs, Optional.of(logs), System.out::println);
    boolean passed = run(seeds, threads, settings).isEmpty();
    ObjectNode summary = summary(seeds);
    summary.put("seconds", (System.nanoTime() - start) / 1_000_000_000);
    if (passed && !keepsLogs) {
      Files.delete(logs);
    } else {
      summary.put("logs", logs.toString());
    }
    System.out.println(summary);
    return passed;
  }

  @Override
  protected SeedReport check(ComparedScenario scenario, Path launcher, Path directory)
      throws InterruptedException {
    var judge = new ScenarioJudge(launcher, scenario, directory);
    Report report;
    int ticket = admission.enter();
    try {
      report =
          appliesRemedies ? judge.applyRemedies() : judge.compare(old.map(Path::toAbsolutePath));
    } catch (IOException | ExecutionException | IllegalStateException e) {
      String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      report = new Report("ABORTED", true, "no result", List.of("aborted: " + reason));
    } finally {
      admission.leave(ticket);
    }
    reports.put(scenario.seed(), report);
    String remarks = report.remarks().isEmpty() ? "" : " | " + String.join("; ", report.remarks());
    return new SeedReport(
        scenario.seed(),
        !report.isFailure(),
        "%-12s %s | %s%s".formatted(report.grade(), describe(scenario), report.figures(), remarks));
  }

  /** Counts the grades, and lists the seeds that failed and those of each kind of remark. */
  private ObjectNode summary(List<Long> seeds) {
    ObjectNode summary = JsonNodeFactory.instance.objectNode().put("scenarios", seeds.size());
    ObjectNode grades = summary.putObject("grades");
    var failed = summary.putArray("failed");
    ObjectNode differences = summary.putObject("differences");
    for (long seed : seeds) {
      Report report = Objects.requireNonNull(reports.get(seed));
      grades.put(report.grade(), grades.path(report.grade()).asInt(0) + 1);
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
