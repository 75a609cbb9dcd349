package io.sentinelha.bench.proxy;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Measures SET on several routes to one master, in alternating rounds of about so many seconds. */
record ThroughputComparison(LoadGenerator load, int rounds, double seconds) {

  /** A way to the master, by the process that clients connect to. */
  record Route(String name, ServerProcess entry, boolean isRival) {}

  private record Round(double rate, double p99, double cpuMicros) {}

  private record Series(Route route, long requests, List<Round> rounds) {
    SummaryStatistics rate() {
      return SummaryStatistics.of(rounds, Round::rate);
    }
  }

  /** The first route is the direct one. */
  void run(List<Route> routes, int pipeline, PrintStream out) throws IOException {
    List<Series> all = new ArrayList<>();
    for (Route route : routes) {
      long requests = load.calibrate(route.entry.port, "set", pipeline, seconds);
      all.add(new Series(route, requests, new ArrayList<>()));
    }
    List<Series> order = new ArrayList<>(all);
    for (int i = 0; i < rounds; i++) {
      for (Series series : order) {
        series.rounds.add(measure(series.route.entry, pipeline, series.requests));
      }
      Collections.reverse(order); // So that a drift of the machine favors no route.
    }
    print(all, pipeline, out);
  }

  private Round measure(ServerProcess entry, int pipeline, long requests) throws IOException {
    long cpuBefore = entry.cpuMillis();
    LoadGenerator.Result result = load.run(entry.port, "set", pipeline, requests);
    return new Round(result.rate(), result.p99(), 1e3 * (entry.cpuMillis() - cpuBefore) / requests);
  }

  private static void print(List<Series> all, int pipeline, PrintStream out) {
    double direct = all.get(0).rate().median();
    double rival =
        all.stream()
            .filter(s -> s.route.isRival)
            .mapToDouble(s -> s.rate().median())
            .max()
            .orElseThrow();
    out.printf(
        "pipeline %-13s    SET/s      min      max | of direct  of rival | p99 ms  CPU us%n",
        pipeline);
    for (Series series : all) {
      SummaryStatistics rate = series.rate();
      out.printf(
          Locale.ROOT,
          "%-22s %8.0f %8.0f %8.0f | %9.2f %9.2f | %6.2f %7.2f%n",
          series.route.name,
          rate.median(),
          rate.min(),
          rate.max(),
          rate.median() / direct,
          rate.median() / rival,
          SummaryStatistics.median(series.rounds, Round::p99),
          SummaryStatistics.median(series.rounds, Round::cpuMicros));
    }
    out.println();
  }
}
