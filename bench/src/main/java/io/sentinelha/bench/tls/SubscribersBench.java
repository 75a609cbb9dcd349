package io.sentinelha.bench.tls;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.proxy.ProxiedGroup;
import io.sentinelha.bench.support.Certificates;
import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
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

/** Measures what thousands of subscribers add to the pause of a switchover behind the proxy. */
@Command(
    name = "subscribers",
    description = {
      "Runs switchovers behind the proxy with many subscribers, and in the same group without them,"
          + " before and afterwards. One client writes, and another publishes.",
      "",
      "Times are in milliseconds: the longest wait for a reply in a round, and the duration of the"
          + " command. 'harmed' counts the clients that were disconnected, or missed or repeated a"
          + " message. Any of those makes the exit status 1."
    })
public final class SubscribersBench implements Callable<Integer> {
  /** Covers what the proxy does in the background after it has released its clients. */
  private static final long AFTERMATH_MILLIS = 500;

  enum Transport {
    TLS,
    PLAIN
  }

  private record Round(double writer, double publisher, double command, int harmed) {}

  @Option(names = "--transports", split = ",", description = "Some of ${COMPLETION-CANDIDATES}.")
  private List<Transport> transports = List.of(Transport.values());

  @Option(
      names = "--clients",
      converter = PositiveIntConverter.class,
      description = "Clients that wait.")
  private int clients = 2_000;

  @Option(names = "--kind", description = "What they are: ${COMPLETION-CANDIDATES}.")
  private WaitingClients.Kind kind = WaitingClients.Kind.SUBSCRIBED;

  @Option(
      names = "--proxies",
      converter = PositiveIntConverter.class,
      description = "Proxies that share the clients.")
  private int proxies = 1;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Switchovers in each of the three phases.")
  private int rounds = 3;

  @Option(names = "--launcher", description = "The program to measure.")
  private Path launcher = Path.of("bin/sentinel");

  @Mixin private PeerProgram server = new PeerProgram();

  @Override
  public Integer call() throws IOException, InterruptedException {
    long harmed = 0;
    for (Transport transport : transports) {
      Path directory = RunDirectories.create("subscribers-bench");
      Optional<Certificates> tls =
          transport == Transport.TLS
              ? Optional.of(Certificates.create(directory, false))
              : Optional.empty();
      try (ProxiedGroup group = new ProxiedGroup(directory, tls)) {
        group.start(launcher.toAbsolutePath().toString(), server.path(), proxies, clients);
        printf("%-24s %8s %10s %8s %7s%n", transport, "writer", "publisher", "command", "harmed");
        harmed += compare(group);
      }
    }
    return harmed == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private long compare(ProxiedGroup group) throws IOException, InterruptedException {
    List<Round> alone = new ArrayList<>(phase(group, 0));
    Series<Round> with = new Series<>(phase(group, clients));
    alone.addAll(phase(group, 0));
    Series<Round> without = new Series<>(alone);
    printMedians("median without", without);
    printMedians("median with", with);
    printf(
        "%-24s %8.2f %10.2f%n%n",
        "ratio",
        with.median(Round::writer) / without.median(Round::writer),
        with.median(Round::publisher) / without.median(Round::publisher));
    return with.sum(Round::harmed);
  }

  private List<Round> phase(ProxiedGroup group, int count)
      throws IOException, InterruptedException {
    List<Round> results = new ArrayList<>();
    try (WaitingClients waiting = new WaitingClients(kind)) {
      waiting.connect(group, count);
      Thread.sleep(AFTERMATH_MILLIS);
      for (int i = 0; i < rounds; i++) {
        Round round = measure(group, waiting);
        results.add(round);
        printMedians(
            "  " + count + " " + kind.name().toLowerCase(Locale.ROOT),
            new Series<>(List.of(round)));
      }
    }
    return results;
  }

  private static Round measure(ProxiedGroup group, WaitingClients waiting)
      throws IOException, InterruptedException {
    try (RespClient sender = connected(group, 0)) {
      PacedClient writer =
          new PacedClient(connected(group, 0), n -> new String[] {"INCR", "counter"});
      PacedClient publisher =
          new PacedClient(
              connected(group, 1),
              n -> new String[] {"PUBLISH", WaitingClients.channel(n), Integer.toString(n)});
      long began = System.nanoTime();
      group.switchOver();
      double command = SummaryStatistics.millis(began, System.nanoTime());
      sender.call("PUBLISH", "released", "");
      Thread.sleep(AFTERMATH_MILLIS);
      PacedClient.Result writes = writer.finish();
      PacedClient.Result messages = publisher.finish();
      group.awaitSettled();
      return new Round(
          writes.longestMillis(),
          messages.longestMillis(),
          command,
          waiting.countHarmed(sender, messages.requests()));
    }
  }

  /** The handshakes must not count as a wait. */
  private static RespClient connected(ProxiedGroup group, int number) throws IOException {
    RespClient client = group.connect(number);
    client.call("PING");
    return client;
  }

  private static void printMedians(String label, Series<Round> series) {
    printf(
        "%-24s %8.0f %10.0f %8.0f %7d%n",
        label,
        series.median(Round::writer),
        series.median(Round::publisher),
        series.median(Round::command),
        series.sum(Round::harmed));
  }
}
