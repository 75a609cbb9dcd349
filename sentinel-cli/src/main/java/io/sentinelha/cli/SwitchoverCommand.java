package io.sentinelha.cli;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import java.io.Console;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A planned failover that loses no write. */
@Command(
    name = "switchover",
    mixinStandardHelpOptions = false,
    description = {
      "Makes a replica the master without losing a write, for example before a restart.",
      "",
      "A majority of the supervisors must agree. Writes pause until the replica has all of them; if"
          + " anything goes wrong before it is promoted, they go on as before. On a terminal it asks"
          + " first."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:done: the new master takes writes",
      "1:refused or given up; the reason is on standard error, and the old master takes writes",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel switchover mymaster",
      "  sentinel switchover mymaster --to 10.0.0.6:6379 --timeout 5000 --yes"
    })
final class SwitchoverCommand implements Callable<Integer> {

  private static final long MARGIN_MILLIS = 30_000;

  @Spec private CommandSpec spec;
  @Mixin private QueryCommands.Target target = new QueryCommands.Target();

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Option(names = "--to", paramLabel = "HOST:PORT", description = "Which replica (the best one).")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "MILLIS",
      description = "After this long without success writes go on (${DEFAULT-VALUE}).")
  private long timeout = 10_000;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @SuppressWarnings("try") // The watch prints for as long as it is open.
  @Override
  public Integer call() {
    CommandArgs<String, String> order =
        new CommandArgs<>(StringCodec.UTF8).add("SWITCHOVER").add(name);
    to.ifPresent(
        place -> {
          int colon = place.lastIndexOf(':');
          if (colon < 1 || !place.substring(colon + 1).matches("[0-9]{1,5}")) {
            throw new ParameterException(
                spec.commandLine(), "--to must be HOST:PORT: got '" + place + "'");
          }
          order.add("TO").add(place.substring(0, colon)).add(place.substring(colon + 1));
        });
    order.add("TIMEOUT").add(timeout);
    String before = present();
    PrintWriter out = new VisibleWriter(spec.commandLine().getOut());
    if (!target.wantsJson()) {
      out.println(
          name + " is at " + before + ". " + to.orElse("The best replica") + " takes over:");
      showReplicas(out);
    }
    if (!yes && !isAgreed()) {
      throw new Refusal(Refusal.FAILED, "nothing was done");
    }
    if (target.wantsJson()) {
      give(order);
      Map<String, Object> document = new LinkedHashMap<>();
      document.put("apiVersion", "v1");
      document.put("kind", "Switchover");
      document.put("name", name);
      document.put("from", before);
      document.put("to", present());
      QueryCommands.Target.printJson(spec.commandLine().getOut(), document);
      return 0;
    }
    try (EventWatch watch = new EventWatch(target, name, out)) {
      give(order);
    }
    out.println(name + " is at " + present() + " now.");
    return 0;
  }

  private void give(CommandArgs<String, String> order) {
    give(target, order, timeout);
  }

  /** Orders a switchover, and waits for its end. */
  static void give(
      QueryCommands.Target target, CommandArgs<String, String> order, long timeoutMillis) {
    target.ask(
        commands ->
            commands.dispatch(new SentinelKeyword(), new StatusOutput<>(StringCodec.UTF8), order),
        Duration.ofMillis(timeoutMillis + MARGIN_MILLIS));
  }

  private String present() {
    SocketAddress at = target.ask(commands -> commands.getMasterAddrByName(name));
    if (at == null) {
      throw new Refusal(Refusal.NO_SUCH_PRIMARY, "no such master: see 'sentinel masters'");
    }
    return at instanceof InetSocketAddress place
        ? place.getHostString() + ":" + place.getPort()
        : String.valueOf(at);
  }

  private void showReplicas(PrintWriter out) {
    List<Map<String, String>> replicas = target.ask(commands -> commands.replicas(name));
    for (Map<String, String> replica : replicas) {
      out.println(
          "  "
              + address(replica)
              + " priority "
              + replica.getOrDefault("slave-priority", "?")
              + ", offset "
              + replica.getOrDefault("slave-repl-offset", "?")
              + ", link "
              + replica.getOrDefault("master-link-status", "?"));
    }
  }

  private static String address(Map<String, String> node) {
    return node.getOrDefault("ip", "?") + ":" + node.getOrDefault("port", "?");
  }

  @SuppressWarnings("SystemConsoleNull") // Before Java 22 there is none without a terminal.
  private static boolean isAgreed() {
    Console console = System.console();
    if (console == null) {
      return true; // A script has made up its mind.
    }
    String said = console.readLine("Go on? [y/N] ");
    return said != null && said.toLowerCase(Locale.ROOT).startsWith("y");
  }
}
