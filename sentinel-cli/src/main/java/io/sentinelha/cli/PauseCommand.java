package io.sentinelha.cli;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lets no failover of a master begin by itself for a while. */
@Command(
    name = "pause",
    mixinStandardHelpOptions = false,
    description = {
      "Lets no failover of a master begin by itself for a while, for example during maintenance.",
      "",
      "All supervisors of this product that watch the master hear of it. They go on watching, and"
          + " orders such as 'sentinel switchover' are carried out. It ends by itself, or with"
          + " 'sentinel resume'."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel pause mymaster",
      "  sentinel pause mymaster --for 900 --reason 'new switches in rack 4'"
    })
final class PauseCommand implements Callable<Integer> {

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @Spec private CommandSpec spec;
  @Mixin private QueryCommands.Target target = new QueryCommands.Target();

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Option(
      names = "--for",
      paramLabel = "SECONDS",
      description = "How long, at most 86400 (${DEFAULT-VALUE}).")
  private long seconds = 300;

  @Option(names = "--reason", paramLabel = "TEXT", description = "What others are told.")
  private Optional<String> reason = Optional.empty();

  @Override
  public Integer call() {
    CommandArgs<String, String> order =
        new CommandArgs<>(StringCodec.UTF8).add("PAUSE").add(name).add(seconds);
    reason.ifPresent(text -> order.add("REASON").add(text));
    give(spec, target, "Pause", name, order);
    return 0;
  }

  /** Gives an order, and prints how many have taken it. */
  static void give(
      CommandSpec spec,
      QueryCommands.Target target,
      String kind,
      String name,
      CommandArgs<String, String> order) {
    String answer =
        target.ask(
            commands ->
                commands.dispatch(
                    new SentinelKeyword(), new StatusOutput<>(StringCodec.UTF8), order),
            PATIENCE);
    if (target.wantsJson()) {
      Map<String, Object> document = new LinkedHashMap<>();
      document.put("apiVersion", "v1");
      document.put("kind", kind);
      document.put("name", name);
      document.put("answer", answer);
      QueryCommands.Target.printJson(spec.commandLine().getOut(), document);
    } else {
      new VisibleWriter(spec.commandLine().getOut()).println(answer);
    }
  }
}
