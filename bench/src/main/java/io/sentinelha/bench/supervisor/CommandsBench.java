package io.sentinelha.bench.supervisor;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks what a command costs beyond the start of its JVM. */
@Command(
    name = "commands",
    description =
        "The CPU time of 'sentinel masters' and 'sentinel status' for one group with three"
            + " supervisors, beside that of a JVM that sends one request.")
public final class CommandsBench implements Callable<Integer> {

  private static final int DOWN_AFTER_MILLIS = 5_000;

  @Option(names = "--rounds", converter = PositiveIntConverter.class, description = "Runs of each.")
  private int rounds = 10;

  @Option(names = "--launcher", description = "Launcher to measure.")
  private String launcher = "bin/sentinel";

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build.")
  private Optional<String> baseline = Optional.empty();

  private record Row(String label, List<String> command) {}

  @Override
  public Integer call() throws IOException, InterruptedException, URISyntaxException {
    String ours = RunDirectories.program(launcher);
    try (ManyGroups group = new ManyGroups(RunDirectories.create("commands-bench"))) {
      group.startServers("redis-server", 1);
      group.startSupervisors(conf -> List.of(ours, conf.toString()), DOWN_AFTER_MILLIS);
      String port = "" + group.supervisors().get(0).port;
      List<Row> rows = new ArrayList<>();
      rows.add(
          new Row("a JVM with one request", oneRequest(group.supervisors().get(0).pid(), port)));
      for (String query : List.of("masters", "status")) {
        rows.add(new Row(query, List.of(ours, query, "-p", port)));
        baseline.ifPresent(
            other -> rows.add(new Row(query + ", baseline", List.of(other, query, "-p", port))));
      }
      print(
          rows,
          Rounds.backAndForth(
              rounds, rows, (row, n) -> CommandRun.of(row.command).requireSuccess()));
    }
    return 0;
  }

  /** Uses the JVM that the launcher has chosen for the supervisor, with its default options. */
  private static List<String> oneRequest(long supervisor, String port) throws URISyntaxException {
    String java = ProcessHandle.of(supervisor).flatMap(p -> p.info().command()).orElseThrow();
    Path classes =
        Path.of(OneRequest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return List.of(java, "-cp", classes.toString(), OneRequest.class.getName(), port);
  }

  /** The kernel reports CPU time in steps of 10 ms, so the mean is more exact than the median. */
  private void print(List<Row> rows, List<Series<CommandRun>> runs) {
    double least = (double) runs.get(0).sum(CommandRun::cpuMillis) / rounds;
    printf("%-24s %16s %14s %10s%n", "", "median time, ms", "mean CPU, ms", "CPU ratio");
    for (int i = 0; i < rows.size(); i++) {
      double cpu = (double) runs.get(i).sum(CommandRun::cpuMillis) / rounds;
      printf(
          "%-24s %16.0f %14.0f %10.2f%n",
          rows.get(i).label, runs.get(i).median(CommandRun::millis), cpu, cpu / least);
    }
  }
}
