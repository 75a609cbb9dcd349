package io.sentinelha.cli.demo;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.SelfCommandLine;
import io.sentinelha.cli.demo.DemoTimeline.ReceivedEvent;
import io.sentinelha.group.Await;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code demo} command: starts a local group, and times a failover and a switchover. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs a failover on this machine and prints its timeline.",
      "",
      "Starts a master, two replicas and three supervisors as separate processes, on"
          + " free loopback ports and in a temporary directory. Kills the master with SIGKILL"
          + " while a client writes, and prints each step in milliseconds since the kill. Then"
          + " switches over while a client writes through a proxy, counts that client's errors,"
          + " and cleans up. Takes about twenty seconds. The data nodes run the bundled server"
          + " unless you choose another."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:no acknowledged write is missing, and a switchover gave no error",
      "1:the demo failed",
      "2:invalid command line"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel demo",
      "  sentinel demo --refused-down-after 0     wait for the full --down-after",
      "  sentinel demo --servers redis            on an installed redis-server",
      "  sentinel demo --lossless                 wipe the master's disk under writes",
      "  sentinel demo --server valkey-server"
    })
public final class DemoCommand implements Callable<Integer> {

  private static final int AGREEMENT_MILLIS = 90_000;
  private static final int WRITE_TIMEOUT_MILLIS = 60_000;
  private static final long WRITE_PAUSE_NANOS = 1_000_000;

  @Spec private CommandSpec spec;

  @Option(
      names = "--down-after",
      paramLabel = "MS",
      converter = Durations.Millis.class,
      defaultValue = "1000",
      description =
          "Mark the master as down after this many milliseconds without a reply (default:"
              + " ${DEFAULT-VALUE}).")
  private int downAfter;

  @Option(
      names = "--refused-down-after",
      paramLabel = "MS",
      converter = Durations.Millis.class,
      defaultValue = "300",
      description =
          "Mark it as down after this many milliseconds of refused connections; 0 disables"
              + " this (default: ${DEFAULT-VALUE}).")
  private int refusedDownAfter;

  @Option(
      names = "--lossless",
      description =
          "Instead, run a lossless group on an installed redis-server or --server. Wipe the"
              + " master's disk while a client writes through a proxy, and count the lost writes.")
  private boolean isLossless;

  @ArgGroup private final ServerChoice choice = new ServerChoice();

  /** The mutually exclusive options that select the data server. */
  private static final class ServerChoice {

    @Option(
        names = "--servers",
        paramLabel = "KIND",
        description =
            "Data server: 'ours' for the bundled one, or 'redis' for an installed"
                + " redis-server (default: ours).")
    private Optional<DemoServer.Kind> kind = Optional.empty();

    @Option(
        names = "--server",
        paramLabel = "PROGRAM",
        description = "Data server program, by name or path, instead of --servers.")
    private String program = "";

    DemoServer server(DemoServer.Kind standard) {
      if (!program.isEmpty()) {
        return DemoServer.installed(program);
      }
      return kind.orElse(standard) == DemoServer.Kind.REDIS
          ? DemoServer.installed("redis-server")
          : DemoServer.bundled();
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    if (isLossless && choice.kind.equals(Optional.of(DemoServer.Kind.OURS))) {
      throw new ParameterException(
          spec.commandLine(), "--lossless runs on Redis or Valkey: omit --servers ours");
    }
    DemoServer server = choice.server(isLossless ? DemoServer.Kind.REDIS : DemoServer.Kind.OURS);
    out.println("starting 1 master, 2 replicas (" + server.name() + ") and 3 supervisors ...");
    out.flush();
    ScratchDirectory scratch = ScratchDirectory.create();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(scratch)));
    try (ProcessGroup group = ProcessGroup.start(setup(server), scratch.directory())) {
      for (ServerProcess node : group.servers()) {
        String role = node.equals(group.primary()) ? "master" : "replica";
        out.printf("  %-10s %s:%s%n", role, node.host(), node.port);
      }
      group.sentinelAddresses().forEach(address -> out.println("  supervisor " + address));
      boolean worked;
      if (isLossless) {
        worked = new DemoDiskLoss(group, scratch.directory(), out).run();
      } else {
        worked = failOver(group, out);
        worked &= switchOver(group, out);
      }
      out.println(worked ? "\nit worked" : "\nIT DID NOT WORK");
      out.flush();
      return worked ? 0 : CommandFailedException.FAILED;
    } catch (IllegalStateException | IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }

  /** Also runs on Ctrl-C. Kills the processes first, because they write to the directory. */
  private static void cleanUp(ScratchDirectory scratch) {
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      child.destroyForcibly();
      child.onExit().join();
    }
    scratch.close();
  }

  private ProcessGroup.Setup setup(DemoServer server) {
    return new ProcessGroup.Setup(
        each(SelfCommandLine.command()),
        isLossless ? each(server.command(), "--appendonly", "yes") : each(server.command()),
        downAfter,
        GroupSettings.DEFAULT.failoverTimeoutMillis(),
        List.of(
            "sentinel connection-refused-down-after-milliseconds "
                + ProcessGroup.NAME
                + " "
                + Math.max(0, refusedDownAfter),
            "sentinel write-safety " + ProcessGroup.NAME + (isLossless ? " lossless" : " none")));
  }

  private static List<List<String>> each(List<String> program, String... options) {
    return ProcessGroup.alike(
        Stream.of(program, List.of("{conf}"), List.of(options)).flatMap(List::stream).toList());
  }

  private boolean failOver(ProcessGroup group, PrintWriter out)
      throws IOException, InterruptedException {
    List<Integer> supervisors = group.supervisors().stream().map(ServerProcess::port).toList();
    try (DemoTimeline timeline = new DemoTimeline(supervisors);
        SentinelWriter writer = new SentinelWriter(supervisors, "demo", WRITE_PAUSE_NANOS)) {
      Await.until("the master takes writes", WRITE_TIMEOUT_MILLIS, () -> writer.count() >= 200);
      out.println("\nwriting; now the master is killed with SIGKILL\n");
      out.flush();
      int old = group.primary().port;
      long killed = System.nanoTime();
      group.primary().killNow();
      Await.until(
          "a new master takes writes",
          WRITE_TIMEOUT_MILLIS,
          () -> writer.firstElsewhere(old, killed).isPresent());
      SentinelWriter.Acknowledged first = writer.firstElsewhere(old, killed).orElseThrow();
      group.awaitSwitch(AGREEMENT_MILLIS);
      List<ReceivedEvent> moments = timeline.after(killed);
      print(out, "SIGKILL of the master on port " + old, 0);
      printFirstEvent(
          out, moments, killed, "+sdown master", "detected: one supervisor marks it as down");
      printFirstEvent(out, moments, killed, "+odown", "agreed: the quorum marks it as down");
      printFirstEvent(
          out, moments, killed, "+elected-leader", "elected: one supervisor leads the failover");
      printFirstEvent(out, moments, killed, "+promoted-slave", "promoted: a replica is the master");
      printFirstEvent(out, moments, killed, "+switch-master", "clients are notified");
      print(out, "first write acknowledged by port " + first.port(), first.nanos() - killed);
      long lost = writer.missingOn(first.port()).size();
      LongStream times =
          writer.acknowledged().stream().mapToLong(SentinelWriter.Acknowledged::nanos);
      long lastBefore = times.filter(nanos -> nanos < killed).max().orElse(killed);
      out.printf(
          "%n%d writes were acknowledged, %d of them are lost; %.0f ms without a master%n",
          writer.count(), lost, (first.nanos() - lastBefore) / 1e6);
      return lost == 0 && timeline.isComplete(killed);
    }
  }

  private static boolean switchOver(ProcessGroup group, PrintWriter out)
      throws IOException, InterruptedException {
    out.println("\nrestarting the old master, and starting a proxy ...");
    out.flush();
    group.heal();
    ServerProcess proxy = group.startProxyProcess(SelfCommandLine.command());
    out.printf("  %-10s %s:%s%n", "proxy", proxy.host(), proxy.port);
    out.println(
        "\nwriting through the proxy on one connection, without retries; now a switchover\n");
    out.flush();
    return DemoSwitchover.run(group, proxy.port, out);
  }

  private static void printFirstEvent(
      PrintWriter out, List<ReceivedEvent> moments, long from, String event, String text) {
    moments.stream()
        .filter(m -> m.text().startsWith(event))
        .min(Comparator.comparingLong(ReceivedEvent::nanos))
        .ifPresent(m -> print(out, text, m.nanos() - from));
  }

  private static void print(PrintWriter out, String text, long nanos) {
    out.printf("  %7.1f ms  %s%n", nanos / 1e6, text);
  }
}
