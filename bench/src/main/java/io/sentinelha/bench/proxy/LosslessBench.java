package io.sentinelha.bench.proxy;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.proxy.ConfirmedLoad.Result;
import io.sentinelha.bench.proxy.ConfirmedLoad.Shape;
import io.sentinelha.bench.proxy.ConfirmedLoad.Write;
import io.sentinelha.bench.support.Certificates;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.Await;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what a confirmed write costs, beside HAProxy with a WAIT from each client. */
@Command(
    name = "lossless",
    description = {
      "Compares the proxy of a lossless group with HAProxy, through which each client sends WAIT 1"
          + " behind its writes. Beside them stand unconfirmed writes to the master, and a lossless"
          + " group of bundled servers.",
      "",
      "Values are medians of the rounds. 'of rival' is the median of each round's ratio to HAProxy."
          + " 'CPU us' is the CPU time per request of the process that clients connect to."
    })
public final class LosslessBench implements Callable<Integer> {
  private static final Shape ONE = new Shape(1, 1, 0);
  private static final Shape MANY = new Shape(50, 1, 0);
  private static final Shape CROWD = new Shape(500, 1, 0);
  private static final String FSYNC = "appendonly yes\nappendfsync always";

  enum Servers {
    /** With {@code appendfsync always}, as {@code init} and the chart set them up. */
    FSYNC(ONE, MANY, CROWD),
    NO_FILES(ONE, MANY, CROWD),
    /** Like FSYNC, with TLS on every connection, and with what applications send. */
    TLS(
        ONE,
        MANY,
        new Shape(50, Write.MULTI),
        new Shape(50, Write.SCRIPT),
        new Shape(50, Write.XADD),
        new Shape(50, Write.SET_8K),
        new Shape(50, 16, 0),
        new Shape(50, 1, 9)),
    /** Like FSYNC, with Valkey. */
    VALKEY(ONE, MANY);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<Shape> shapes;

    Servers(Shape... shapes) {
      this.shapes = List.of(shapes);
    }
  }

  private record Route(String name, ServerProcess entry, boolean sendsWait) {}

  @Option(names = "--servers", split = ",", description = "fsync, no_files, tls or valkey.")
  private List<Servers> kinds = List.of(Servers.values());

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds of each route.")
  private int rounds = 5;

  @Option(names = "--seconds", description = "How long one round takes.")
  private double seconds = 1;

  @Option(names = "--warm-up", description = "Seconds of load on each JVM before the first round.")
  private double warmUpSeconds = 15;

  @Option(names = "--no-bundled", description = "Leave out the bundled servers.")
  private boolean omitsBundled;

  @Option(names = "--valkey", paramLabel = "PROGRAM", description = "The server of 'valkey'.")
  private String valkey = "valkey-server";

  @Option(names = "--launcher", description = "The program to measure.")
  private Path launcher = Path.of("bin/sentinel");

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build, whose proxy joins the comparison. Repeatable.")
  private List<Path> baselines = List.of();

  @Mixin private PeerProgram peer = new PeerProgram();

  @Override
  public Integer call() throws IOException, InterruptedException {
    for (Servers kind : kinds) {
      Optional<Certificates> tls =
          kind == Servers.TLS
              ? Optional.of(Certificates.create(RunDirectories.create("lossless-bench"), false))
              : Optional.empty();
      try (ProxiedGroup stock = new ProxiedGroup(RunDirectories.create("lossless-bench"), tls);
          ProxiedGroup bundled = new ProxiedGroup(RunDirectories.create("lossless-bench"), tls);
          ConfirmedLoad load = new ConfirmedLoad(tls)) {
        List<Route> routes = startStock(stock, kind);
        if (!omitsBundled && kind != Servers.VALKEY) {
          routes.add(startBundled(bundled, kind));
        }
        warmUp(load, routes, kind);
        for (Shape shape : kind.shapes) {
          print(kind, shape, routes, measure(load, routes, shape));
        }
      }
    }
    return ExitCode.OK;
  }

  /** The rival comes first, and the JVMs follow the master. */
  private List<Route> startStock(ProxiedGroup group, Servers kind) throws IOException {
    String server = kind == Servers.VALKEY ? RunDirectories.program(valkey) : peer.path();
    ServerProcess master = group.startServers(List.of(server), settings(kind));
    group.startSupervisors(absolute(launcher), "lossless");
    List<Route> routes = new ArrayList<>();
    routes.add(new Route("HAProxy and WAIT", group.startHaproxy(), true));
    routes.add(new Route("direct, unconfirmed", master, false));
    ServerProcess proxy = group.startProxy(absolute(launcher), 1);
    routes.add(new Route("sentinel proxy", proxy, false));
    for (Path baseline : baselines) {
      routes.add(new Route("baseline", group.startProxy(absolute(baseline), 1), false));
    }
    group.awaitSettled();
    awaitWrite(group, proxy);
    return routes;
  }

  private Route startBundled(ProxiedGroup group, Servers kind) throws IOException {
    ServerProcess master =
        group.startServers(List.of(absolute(launcher), "server"), settings(kind));
    group.startSupervisors(absolute(launcher), "lossless");
    group.awaitSettled();
    try (RespClient client = group.connect(master)) {
      Await.until(
          "the bundled master confirms its writes",
          ProxiedGroup.TIMEOUT_MILLIS,
          () -> "1".equals(RespClient.info(client.call("INFO")).get("replication_leading")));
    }
    awaitWrite(group, master);
    return new Route("bundled server", master, false);
  }

  private static void awaitWrite(ProxiedGroup group, ServerProcess entry) {
    Await.until(
        "the group takes writes",
        ProxiedGroup.TIMEOUT_MILLIS,
        () -> {
          try (RespClient client = group.connect(entry)) {
            return RespClient.text(client.call(ConfirmedLoad.PREPARE)).equals("OK");
          }
        });
  }

  private static String settings(Servers kind) {
    return kind == Servers.NO_FILES ? "" : FSYNC;
  }

  private static String absolute(Path program) {
    return program.toAbsolutePath().toString();
  }

  /** The compilers would otherwise take their CPU time from the first rounds. */
  private void warmUp(ConfirmedLoad load, List<Route> routes, Servers kind)
      throws IOException, InterruptedException {
    for (Route route : routes.subList(2, routes.size())) {
      for (Shape shape : kind.shapes) {
        load.run(route.entry, shape, route.sendsWait, warmUpSeconds / kind.shapes.size());
      }
    }
  }

  private List<Series<Result>> measure(ConfirmedLoad load, List<Route> routes, Shape shape)
      throws IOException, InterruptedException {
    return Rounds.backAndForth(
        rounds, routes, (route, number) -> load.run(route.entry, shape, route.sendsWait, seconds));
  }

  private void print(Servers kind, Shape shape, List<Route> routes, List<Series<Result>> all) {
    printf(
        "%s, %s, %d clients, pipeline %d, %d reads for each write%n",
        kind.name().toLowerCase(Locale.ROOT),
        shape.write(),
        shape.clients(),
        shape.pipeline(),
        shape.readsPerWrite());
    printf("  %-20s requests/s  of rival | median ms  p99 ms  CPU us%n", "");
    for (int i = 0; i < routes.size(); i++) {
      Series<Result> series = all.get(i);
      printf(
          "  %-20s %10.0f %9.2f | %9.2f %7.2f %7.1f%n",
          routes.get(i).name,
          series.median(Result::rate),
          series.medianRatioTo(all.get(0), Result::rate),
          series.median(Result::median),
          series.median(Result::p99),
          series.median(Result::cpuMicros));
    }
    printf("%n");
  }
}
