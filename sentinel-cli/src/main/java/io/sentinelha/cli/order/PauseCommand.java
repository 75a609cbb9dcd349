package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code pause} command: suspends automatic failover of a master for a limited time. */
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
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    },
    footer = {
      "  sentinel pause mymaster",
      "  sentinel pause mymaster --for 900 --reason 'new switches in rack 4'"
    })
public final class PauseCommand extends ClientCommand {

  static final Duration PATIENCE = Duration.ofSeconds(10);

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
    List<String> order = new ArrayList<>(List.of("PAUSE", name, Long.toString(seconds)));
    reason.ifPresent(text -> order.addAll(List.of("REASON", text)));
    String answer = target.ask(PATIENCE, order).text();
    tell(answer, "Pause", Map.of("name", name, "answer", answer));
    return 0;
  }
}
