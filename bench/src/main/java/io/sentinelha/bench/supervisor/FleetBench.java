package io.sentinelha.bench.supervisor;

import static io.sentinelha.bench.support.Report.printf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks what many healthy groups cost: when idle, in a scrape, and in a status. */
@Command(
    name = "fleet",
    description =
        "Starts many groups of three servers, which each contender's three supervisors monitor in"
            + " turn. A round measures the idle CPU use, the CPU time of a metrics scrape, and the"
            + " time of 'sentinel status' for all groups and for one.")
public final class FleetBench implements Callable<Integer> {

  private static final int DOWN_AFTER_MILLIS = 5_000;

  /** Work that a scrape has started may go on after its reply. */
  private static final long AFTER_SCRAPE_MILLIS = 500;

  @Option(names = "--groups", converter = PositiveIntConverter.class, description = "Groups.")
  private int groupCount = 100;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds per contender.")
  private int rounds = 3;

  @Option(
      names = "--seconds",
      converter = PositiveIntConverter.class,
      description =
          "Idle time of a round. After 15 s, a status reads the settings of 100 groups again.")
  private int seconds = 20;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description = "ours, baseline, redis, or several. The first is compared with the others.")
  private List<Contender> contenders;

  @Option(names = "--launcher", description = "Launcher of the contender ours.")
  private String launcher = "bin/sentinel";

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build, for the contender baseline.")
  private String baseline = "";

  @Mixin private PeerProgram peer = new PeerProgram();

  private boolean wasAlwaysHealthy = true;

  /** The values of each figure, one per round. */
  private record Figures(Map<String, List<Double>> byName) {
    void add(String name, double value) {
      byName.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
    }

    double median(String name) {
      return new Series<>(byName.getOrDefault(name, List.of())).median(Double::doubleValue);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (contenders.contains(Contender.BASELINE) && baseline.isEmpty()) {
      throw new IllegalArgumentException("--contender baseline needs --baseline LAUNCHER");
    }
    List<Figures> all = new ArrayList<>();
    try (ManyGroups groups = new ManyGroups(RunDirectories.create("fleet-bench"))) {
      groups.startServers(peer.path(), groupCount);
      for (Contender contender : contenders) {
        Figures figures = new Figures(new LinkedHashMap<>());
        switch (contender) {
          case OURS -> measure(groups, RunDirectories.program(launcher), figures);
          case BASELINE -> measure(groups, RunDirectories.program(baseline), figures);
          case REDIS -> measureRedis(groups, figures);
        }
        groups.stopSupervisors();
        printf("%s: median (least to most)%n", contender.label());
        figures.byName.forEach(FleetBench::print);
        all.add(figures);
      }
    }
    for (int i = 1; i < all.size(); i++) {
      Report.heading(groupCount + " groups", contenders.get(0).label(), contenders.get(i).label());
      for (String name : all.get(0).byName.keySet()) {
        if (all.get(i).byName.containsKey(name)) {
          Report.compare(name, all.get(0).median(name), all.get(i).median(name));
        }
      }
    }
    return wasAlwaysHealthy ? 0 : 1;
  }

  private static void print(String name, List<Double> values) {
    SummaryStatistics all = new Series<>(values).summary(Double::doubleValue);
    printf("  %-28s %9.2f (%.2f to %.2f)%n", name, all.median(), all.min(), all.max());
  }

  private void measureRedis(ManyGroups groups, Figures figures)
      throws IOException, InterruptedException {
    groups.startSupervisors(
        conf -> List.of(peer.path(), conf.toString(), "--sentinel"), DOWN_AFTER_MILLIS);
    for (int round = 0; round < rounds; round++) {
      measureIdle(groups, figures);
    }
  }

  private void measure(ManyGroups groups, String program, Figures figures)
      throws IOException, InterruptedException {
    List<Integer> metricsPorts = Ports.free(ManyGroups.SUPERVISORS);
    Iterator<Integer> ports = metricsPorts.iterator();
    groups.startSupervisors(
        conf -> List.of(program, conf.toString(), "--metrics-port", "" + ports.next()),
        DOWN_AFTER_MILLIS);
    String port = "" + groups.supervisors().get(0).port;
    List<String> ofAll = List.of(program, "status", "-p", port);
    List<String> ofOne = List.of(program, "status", ManyGroups.name(0), "-p", port);
    figures.add("first status of all, ms", CommandRun.of(ofAll).millis());
    scrape(metricsPorts);
    for (int round = 0; round < rounds; round++) {
      double idlePercent = measureIdle(groups, figures);
      figures.add("CPU of a scrape, ms", scrapeMillis(groups, metricsPorts, idlePercent));
      double all = statusMillis(ofAll);
      double again = statusMillis(ofAll);
      double one = statusMillis(ofOne);
      figures.add("status of all, ms", all);
      figures.add("the same again, ms", again);
      figures.add("status of one, ms", one);
      figures.add("status of all / of one", all / one);
      figures.add("the same again / of one", again / one);
    }
  }

  /** A group that was not checked has a warning, and so fails the benchmark. */
  private double statusMillis(List<String> command) throws IOException, InterruptedException {
    CommandRun run = CommandRun.of(command);
    if (run.status() != 0) {
      wasAlwaysHealthy = false;
      printf("a status was not OK: %s%n", run.output().lines().findFirst().orElse(""));
    }
    return run.millis();
  }

  private double measureIdle(ManyGroups groups, Figures figures) throws InterruptedException {
    double percent = groups.idlePercent(seconds);
    figures.add("idle share of a core, %", percent);
    return percent;
  }

  /** The CPU time of a supervisor, less what it would have used anyway. */
  private double scrapeMillis(ManyGroups groups, List<Integer> ports, double idlePercent)
      throws IOException, InterruptedException {
    double before = groups.cpuMillisPerSupervisor();
    long start = System.nanoTime();
    scrape(ports);
    TimeUnit.MILLISECONDS.sleep(AFTER_SCRAPE_MILLIS);
    double idle = SummaryStatistics.millis(start, System.nanoTime()) * idlePercent / 100;
    return groups.cpuMillisPerSupervisor() - before - idle;
  }

  private void scrape(List<Integer> ports) throws IOException {
    for (int port : ports) {
      URI address = URI.create("http://127.0.0.1:" + port + "/metrics");
      try (InputStream page = address.toURL().openStream()) {
        if (!new String(page.readAllBytes(), UTF_8).contains(ManyGroups.name(groupCount - 1))) {
          throw new IOException(address + " does not list all groups");
        }
      }
    }
  }
}
