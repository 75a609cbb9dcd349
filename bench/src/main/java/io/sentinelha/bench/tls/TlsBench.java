package io.sentinelha.bench.tls;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.Certificates;
import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares each daemon with its peer when all connections use TLS. */
@Command(
    name = "tls",
    description = {
      "Compares the proxy with HAProxy, the bundled server with redis-server, and the supervisor"
          + " with redis-sentinel, over TLS with P-256 certificates. The proxies use TLS on both"
          + " sides. Each row starts new processes, whose rounds alternate with the peer's.",
      "",
      "'first' and 'later' are the rate as a multiple of the peer's: in the first round, and the"
          + " median of the others. 'CPU us' is the process's CPU time per request."
    })
public final class TlsBench implements Callable<Integer> {

  private static final int CLIENTS = 50;
  private static final int KEYS = 1_000;
  private static final long MIN_CONNECTIONS = 200;

  /** With fewer, the clients' handshakes would take most of a round. */
  private static final long MIN_REQUESTS = 20_000;

  enum Daemon {
    PROXY,
    SERVER,
    SUPERVISOR
  }

  enum Load {
    SMALL("small SETs", 64, 1),
    PIPELINED("small SETs, pipeline 16", 64, 16),
    LARGE("SETs of 8 kB", 8_192, 1),
    CONNECT("a connection per request", 64, 1);

    private final String title;
    private final int valueBytes;
    private final int pipeline;

    Load(String title, int valueBytes, int pipeline) {
      this.title = title;
      this.valueBytes = valueBytes;
      this.pipeline = pipeline;
    }
  }

  private record Round(double rate, double cpuMicros) {}

  @Option(names = "--daemons", split = ",", description = "Some of ${COMPLETION-CANDIDATES}.")
  private List<Daemon> daemons = List.of(Daemon.values());

  @Option(
      names = "--loads",
      split = ",",
      description = "Some of ${COMPLETION-CANDIDATES}. The supervisor gets only CONNECT.")
  private List<Load> loads = List.of(Load.values());

  @Option(
      names = "--providers",
      split = ",",
      description = "Values of -Dsentinel.tls-provider to compare: auto, native or jdk.")
  private List<String> providers = List.of("auto");

  @Option(names = "--client-certificates", description = "Use tls-auth-clients yes.")
  private boolean mutual;

  @Option(
      names = "--later-rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds after the first.")
  private int laterRounds = 3;

  @Option(names = "--seconds", description = "About how long one round of the peer takes.")
  private double seconds = 2;

  @Option(names = "--launcher", description = "The program to measure.")
  private Path launcher = Path.of("bin/sentinel");

  @Mixin private PeerProgram peerProgram = new PeerProgram();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = RunDirectories.create("tls-bench");
    TlsProcesses processes = new TlsProcesses(Certificates.create(directory, mutual), directory);
    printf(
        "%-38s %-8s %6s %6s %9s %9s %22s %9s%n",
        "", "provider", "first", "later", "per s", "peer's", "CPU us: 1st/later/peer", "MiB/peer");
    try (ServerProcess master = processes.server(List.of(peerProgram.path()));
        ServerProcess sentinel = redisSentinel(processes, master)) {
      for (Daemon daemon : daemons) {
        for (Load load : loads) {
          if (daemon != Daemon.SUPERVISOR || load == Load.CONNECT) {
            compare(processes, daemon, load, master, sentinel);
          }
        }
      }
    }
    return ExitCode.OK;
  }

  private ServerProcess redisSentinel(TlsProcesses processes, ServerProcess master)
      throws IOException {
    return processes.supervisor(List.of(peerProgram.path()), List.of("--sentinel"), master.port);
  }

  private void compare(
      TlsProcesses processes,
      Daemon daemon,
      Load load,
      ServerProcess master,
      ServerProcess sentinel)
      throws IOException {
    Workload workload = new Workload(processes.certificates(), daemon, load);
    try (ServerProcess peer =
        switch (daemon) {
          case PROXY -> processes.haproxy(master.port);
          case SERVER -> processes.server(List.of(peerProgram.path()));
          case SUPERVISOR -> redisSentinel(processes, master);
        }) {
      long requests = workload.calibrate(peer, seconds);
      for (String provider : providers) {
        try (ServerProcess ours =
            switch (daemon) {
              case PROXY -> processes.proxy(ours(provider, "proxy"), sentinel.port);
              case SERVER -> processes.server(ours(provider, "server"));
              case SUPERVISOR ->
                  processes.supervisor(ours(provider, "run"), List.of(), master.port);
            }) {
          printf(
              "%-38s %-8s ", daemon.name().toLowerCase(Locale.ROOT) + ", " + load.title, provider);
          alternate(workload, requests, ours, peer);
        }
      }
    }
  }

  private List<String> ours(String provider, String command) {
    String options = System.getenv().getOrDefault("SENTINEL_JAVA_OPTS", "");
    return List.of(
        "env",
        "SENTINEL_JAVA_OPTS=" + options + " -Dsentinel.tls-provider=" + provider,
        launcher.toAbsolutePath().toString(),
        command);
  }

  private void alternate(Workload workload, long requests, ServerProcess ours, ServerProcess peer)
      throws IOException {
    List<Round> ourRounds = new ArrayList<>();
    List<Round> peerRounds = new ArrayList<>();
    for (int round = 0; round <= laterRounds; round++) {
      ourRounds.add(workload.run(ours, requests));
      peerRounds.add(workload.run(peer, requests));
    }
    Round first = ourRounds.remove(0);
    Series<Round> later = new Series<>(ourRounds);
    Series<Round> peers = new Series<>(peerRounds); // The peers need no warm-up.
    double peerRate = peers.median(Round::rate);
    printf(
        "%6.2f %6.2f %9.0f %9.0f %8.1f %6.1f %6.1f %5d %3d%n",
        first.rate() / peerRate,
        later.median(Round::rate) / peerRate,
        later.median(Round::rate),
        peerRate,
        first.cpuMicros(),
        later.median(Round::cpuMicros),
        peers.median(Round::cpuMicros),
        ours.residentKib() >> 10,
        peer.residentKib() >> 10);
  }

  private record Workload(Certificates certificates, Daemon daemon, Load load) {

    /** The number of requests that takes about so many seconds. */
    long calibrate(ServerProcess target, double seconds) throws IOException {
      long least =
          load == Load.CONNECT ? MIN_CONNECTIONS : MIN_REQUESTS * Math.min(load.pipeline, 4);
      return Math.max(least, (long) (run(target, least).rate() * seconds));
    }

    Round run(ServerProcess target, long requests) throws IOException {
      List<String> request = new ArrayList<>(certificates.clientOptions());
      request.addAll(List.of("-k", load == Load.CONNECT ? "0" : "1"));
      request.addAll(
          daemon == Daemon.SUPERVISOR
              ? List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", TlsProcesses.MASTER)
              : List.of("-t", "set"));
      long before = target.cpuMillis();
      double rate =
          new LoadGenerator(CLIENTS, load.valueBytes, KEYS)
              .run(target.port, request, load.pipeline, requests)
              .rate();
      return new Round(rate, 1e3 * (target.cpuMillis() - before) / requests);
    }
  }
}
