package io.sentinelha.bench.proxy;

import static io.sentinelha.bench.support.Report.printf;

import com.sun.management.UnixOperatingSystemMXBean;
import io.sentinelha.bench.proxy.ThroughputComparison.Route;
import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/**
 * Benchmarks the proxy's throughput against HAProxy and twemproxy, and its cost per idle client.
 */
@Command(
    name = "proxy",
    description = {
      "Compares the proxy with HAProxy in TCP mode and twemproxy (nutcracker), in front of a"
          + " redis-server with two replicas. Then moves idle clients through switchovers.",
      "",
      "Values are medians. 'of rival' is the ratio to the faster of HAProxy and twemproxy."
          + " 'CPU us' is the CPU time per request of the process that clients connect to."
    })
public final class ProxyBench implements Callable<Integer> {

  private static final int KEYS = 100_000;
  private static final int VALUE_BYTES = 64;
  private static final int STOP_SECONDS = 60;

  /** So long that the load causes no failover. */
  private static final int DOWN_AFTER_MILLIS = 30_000;

  /** For a process's own files, and its connections to supervisors and replicas. */
  private static final int SPARE_DESCRIPTORS = 100;

  @Option(names = "--rounds", description = "Rounds of each route; 0 skips the comparison.")
  private int rounds = 5;

  @Option(names = "--seconds", description = "About how long one round takes.")
  private double seconds = 2;

  @Option(
      names = "--pipelines",
      split = ",",
      converter = PositiveIntConverter.class,
      description = "Requests in flight per client.")
  private List<Integer> pipelines = List.of(16, 1);

  @Option(
      names = "--clients",
      converter = PositiveIntConverter.class,
      description = "Clients that write.")
  private int clients = 50;

  @Option(names = "--idle", description = "Idle clients; 0 skips them.")
  private int idle = 10_000;

  @Option(names = "--switchovers", description = "Switchovers with the idle clients.")
  private int switchovers = 3;

  @Option(names = "--launcher", description = "The program to measure.")
  private Path launcher = Path.of("bin/sentinel");

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build, whose proxy joins the comparison.")
  private Optional<Path> baseline = Optional.empty();

  @Override
  public Integer call() throws IOException, InterruptedException {
    long descriptors =
        ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
            .getMaxFileDescriptorCount();
    long possible = (descriptors - SPARE_DESCRIPTORS) / 2;
    if (idle > possible) {
      System.err.printf(
          "bench: a limit of %s open files allows only --idle %s; use that, or raise ulimit -Hn%n",
          descriptors, possible);
      return ExitCode.USAGE;
    }
    Path directory = RunDirectories.create("proxy-bench");
    ProcessGroup.Setup setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(List.of(absolute(launcher), "{conf}")),
            ProcessGroup.alike(List.of("redis-server", "{conf}", "--maxclients", maxClients())),
            DOWN_AFTER_MILLIS,
            2 * DOWN_AFTER_MILLIS,
            List.of());
    try (ProcessGroup group = ProcessGroup.start(setup, directory)) {
      if (rounds > 0) {
        compareThroughput(group, directory);
      }
      if (idle > 0) {
        moveIdleClients(group);
      }
    }
    return ExitCode.OK;
  }

  private void compareThroughput(ProcessGroup group, Path directory)
      throws IOException, InterruptedException {
    ServerProcess master = group.master();
    try (ServerProcess haproxy = RivalProxy.haproxy(directory, master.port);
        ServerProcess twemproxy = RivalProxy.twemproxy(directory, master.port)) {
      List<Route> proxies = new ArrayList<>(startRoutes(group, "sentinel proxy", launcher));
      if (baseline.isPresent()) {
        proxies.addAll(startRoutes(group, "baseline", baseline.get()));
      }
      List<Route> routes = new ArrayList<>();
      routes.add(new Route("direct", master, false));
      routes.add(new Route("HAProxy", haproxy, true));
      routes.add(new Route("twemproxy", twemproxy, true));
      routes.addAll(proxies);
      var comparison =
          new ThroughputComparison(new LoadGenerator(clients, VALUE_BYTES, KEYS), rounds, seconds);
      for (int pipeline : pipelines) {
        comparison.run(routes, pipeline);
      }
      // A killed proxy would stay registered, and delay the first switchover.
      for (Route proxy : proxies) {
        proxy.entry().terminate(STOP_SECONDS);
      }
    }
  }

  private List<Route> startRoutes(ProcessGroup group, String name, Path program)
      throws IOException {
    return List.of(
        new Route(name, startProxy(group, program, 0), false),
        new Route(ThroughputComparison.WAITING, startProxy(group, program, 1), false));
  }

  private void moveIdleClients(ProcessGroup group) throws IOException {
    ServerProcess proxy = startProxy(group, launcher, 0);
    printMemory("a new proxy without clients", proxy);
    try (IdleClients connected = new IdleClients()) {
      connected.connect(proxy.port, idle);
      printMemory("with " + idle + " idle clients", proxy);
      for (int i = 1; i <= switchovers; i++) {
        group.awaitHealthy(group.master());
        long millis = Math.round(connected.move(group));
        printMemory("switchover " + i + ": all have written after " + millis + " ms", proxy);
      }
    }
  }

  private static void printMemory(String when, ServerProcess proxy) throws IOException {
    printf("%-48s %4.0f MB resident%n", when, proxy.residentKib() * 1024 / 1e6);
  }

  private ServerProcess startProxy(ProcessGroup group, Path program, int waitReplicas)
      throws IOException {
    return group.startProxyProcess(
        List.of(absolute(program)),
        "--maxclients",
        maxClients(),
        "--wait-replicas",
        "" + waitReplicas);
  }

  private static String absolute(Path program) {
    return program.toAbsolutePath().toString();
  }

  /** The writers of one round can overlap with those of the next. */
  private String maxClients() {
    return Integer.toString(Math.max(idle, 2 * clients) + SPARE_DESCRIPTORS);
  }
}
