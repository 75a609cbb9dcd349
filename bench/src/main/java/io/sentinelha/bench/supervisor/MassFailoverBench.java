package io.sentinelha.bench.supervisor;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the loss of many masters at once, as when a zone fails. */
@Command(
    name = "mass-failover",
    description = {
      "Starts many groups of three servers and three supervisors for each round, measures the"
          + " supervisors' idle CPU use, and kills all masters at once. Each group's client asks"
          + " one of the supervisors for the master every 50 ms. Prints the seconds from the end of"
          + " down-after-milliseconds until the median and the last group have taken a write."
    })
public final class MassFailoverBench implements Callable<Integer> {

  private static final int POLL_MILLIS = 50;
  private static final int TIMEOUT_MILLIS = 120_000;

  @Option(names = "--groups", converter = PositiveIntConverter.class, description = "Groups.")
  private int groupCount = 100;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds per contender.")
  private int rounds = 3;

  @Option(
      names = "--down-after",
      converter = PositiveIntConverter.class,
      description = "Milliseconds.")
  private int downAfter = 5_000;

  @Option(
      names = "--settle",
      converter = PositiveIntConverter.class,
      description = "Seconds between the discovery and the measurement of idle CPU use.")
  private int settleSeconds = 20;

  @Option(
      names = "--seconds",
      converter = PositiveIntConverter.class,
      description = "Duration of that measurement. INFO is sent every 10 s.")
  private int seconds = 10;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description = "ours, baseline, redis, or several. The first is compared with the others.")
  private List<Contender> contenders;

  @Option(names = "--ours", description = "Command line of our supervisor.")
  private String ours = "bin/sentinel {conf}";

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build, for the contender baseline.")
  private String baseline = "";

  @Mixin private PeerProgram peer = new PeerProgram();

  /** The figures of one supervisor, and the seconds until each group took a write. */
  private record Round(double idlePercent, double residentMib, SummaryStatistics outage) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (contenders.contains(Contender.BASELINE) && baseline.isEmpty()) {
      throw new IllegalArgumentException("--contender baseline needs --baseline LAUNCHER");
    }
    Path directory = RunDirectories.create("mass-failover-bench");
    List<Series<Round>> all =
        Rounds.alternate(
            rounds,
            contenders,
            (contender, n) -> measure(contender, directory.resolve(contender.label() + n)));
    for (int i = 1; i < all.size(); i++) {
      Series<Round> first = all.get(0);
      Report.heading(groupCount + " groups", contenders.get(0).label(), contenders.get(i).label());
      Report.compare("median group writes, s", first, all.get(i), r -> r.outage.median());
      Report.compare("last group writes, s", first, all.get(i), r -> r.outage.max());
      Report.compare("idle share of a core, %", first, all.get(i), Round::idlePercent);
      Report.compare("idle resident memory, MiB", first, all.get(i), Round::residentMib);
    }
    return 0;
  }

  private Round measure(Contender contender, Path directory)
      throws IOException, InterruptedException {
    try (ManyGroups groups = new ManyGroups(directory)) {
      groups.startServers(peer.path(), groupCount);
      groups.startSupervisors(conf -> command(contender, conf), downAfter);
      TimeUnit.SECONDS.sleep(settleSeconds);
      double idle = groups.idlePercent(seconds);
      double resident = groups.supervisors().get(0).residentKib() / 1024.0;
      SummaryStatistics outage = new Series<>(killMasters(groups)).summary(Double::doubleValue);
      printf(
          "%s: first group %.2f s, median %.2f s, last %.2f s; idle %.1f%% of a core, %.0f MiB%n",
          contender.label(), outage.min(), outage.median(), outage.max(), idle, resident);
      return new Round(idle, resident, outage);
    }
  }

  private List<String> command(Contender contender, Path conf) {
    String line = contender == Contender.BASELINE ? baseline + " {conf}" : ours;
    return peer.substitute(List.of(ContenderCommands.command(contender.label(), line, conf)))
        .get(0);
  }

  /** Returns the seconds from the end of down-after-milliseconds to each group's first write. */
  private List<Double> killMasters(ManyGroups groups) throws IOException, InterruptedException {
    List<ServerProcess> supervisors = groups.supervisors();
    long[] due = new long[groupCount];
    for (int group = 0; group < groupCount; group++) {
      due[group] = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(downAfter);
      groups.masters().get(group).killNow();
    }
    List<Callable<List<Double>>> clients = new ArrayList<>();
    for (int first = 0; first < supervisors.size(); first++) {
      List<Integer> share = new ArrayList<>();
      for (int group = first; group < groupCount; group += supervisors.size()) {
        share.add(group);
      }
      int port = supervisors.get(first).port;
      clients.add(() -> awaitWrites(groups, share, port, due));
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Double> outages = new ArrayList<>();
      for (Future<List<Double>> client : threads.invokeAll(clients)) {
        outages.addAll(client.get());
      }
      return outages;
    } catch (ExecutionException e) {
      throw new IOException("a client failed: " + e.getCause(), e);
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<Double> awaitWrites(
      ManyGroups groups, List<Integer> waiting, int supervisorPort, long[] due)
      throws IOException, InterruptedException {
    List<Double> outages = new ArrayList<>();
    try (RespClient supervisor = new RespClient(supervisorPort, TIMEOUT_MILLIS)) {
      while (!waiting.isEmpty()) {
        if (SummaryStatistics.millis(due[0], System.nanoTime()) > TIMEOUT_MILLIS) {
          throw new IOException("these groups take no writes: " + waiting);
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        for (int group : waiting) {
          supervisor.send("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ManyGroups.name(group));
        }
        for (Integer group : List.copyOf(waiting)) {
          List<RespValue> address = RespClient.elements(supervisor.receive(TIMEOUT_MILLIS));
          int port = Integer.parseInt(RespClient.text(address.get(1)));
          if (port != groups.masters().get(group).port && takesWrite(port)) {
            outages.add(SummaryStatistics.millis(due[group], System.nanoTime()) / 1_000);
            waiting.remove(/* element */ group);
          }
        }
      }
    }
    return outages;
  }

  private static boolean takesWrite(int port) {
    try (RespClient master = new RespClient(port, TIMEOUT_MILLIS)) {
      return RespClient.text(master.call("SET", "key", "value")).equals("OK");
    } catch (IOException e) {
      return false; // A promotion disconnects the clients.
    }
  }
}
