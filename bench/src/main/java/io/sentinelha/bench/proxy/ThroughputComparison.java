package io.sentinelha.bench.proxy;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures SET on several routes to one master, in alternating rounds of about so many seconds. */
record ThroughputComparison(LoadGenerator load, int rounds, double seconds) {

  /** The name of a route that differs from the one before it only in this option. */
  static final String WAITING = "  --wait-replicas 1";

  /** A way to the master, by the process that clients connect to. */
  record Route(String name, ServerProcess entry, boolean isRival) {}

  private record Round(double rate, double p99, double cpuMicros) {}

  /** The first route is the direct one. */
  void run(List<Route> routes, int pipeline) throws IOException, InterruptedException {
    List<Long> requests = new ArrayList<>();
    for (Route route : routes) {
      requests.add(load.calibrate(route.entry.port, "set", pipeline, seconds));
    }
    List<Series<Round>> all =
        Rounds.backAndForth(
            rounds,
            routes,
            (route, n) -> measure(route.entry, pipeline, requests.get(routes.indexOf(route))));
    print(routes, all, pipeline);
  }

  private Round measure(ServerProcess entry, int pipeline, long requests) throws IOException {
    long cpuBefore = entry.cpuMillis();
    LoadGenerator.Result result = load.run(entry.port, "set", pipeline, requests);
    return new Round(result.rate(), result.p99(), 1e3 * (entry.cpuMillis() - cpuBefore) / requests);
  }

  private static void print(List<Route> routes, List<Series<Round>> all, int pipeline) {
    double direct = all.get(0).median(Round::rate);
    double rival =
        routes.stream()
            .filter(Route::isRival)
            .mapToDouble(route -> all.get(routes.indexOf(route)).median(Round::rate))
            .max()
            .orElseThrow();
    printf(
        "pipeline %-13s    SET/s      min      max | of direct  of rival | p99 ms  CPU us%n",
        pipeline);
    for (Route route : routes) {
      Series<Round> series = all.get(routes.indexOf(route));
      SummaryStatistics rate = series.summary(Round::rate);
      printf(
          "%-22s %8.0f %8.0f %8.0f | %9.2f %9.2f | %6.2f %7.2f%n",
          route.name,
          rate.median(),
          rate.min(),
          rate.max(),
          rate.median() / direct,
          rate.median() / rival,
          series.median(Round::p99),
          series.median(Round::cpuMicros));
    }
    for (int i = 1; i < routes.size(); i++) {
      if (routes.get(i).name.equals(WAITING)) {
        printf(
            "%s: with wait-replicas 1, %.2f of its rate without%n",
            routes.get(i - 1).name,
            all.get(i).median(Round::rate) / all.get(i - 1).median(Round::rate));
      }
    }
    printf("%n");
  }
}
