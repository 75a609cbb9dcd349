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
      "Suspends automatic failover of a master, for example during maintenance.",
      "",
      "The pause applies to all Sentinel HA supervisors of the master. They keep"
          + " monitoring, and manual commands such as 'sentinel switchover' still work. It"
          + " ends when the time is up, or with 'sentinel resume'."
    },
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:invalid command line",
      "3:no master with that name is monitored",
      "4:the supervisor cannot be reached",
      "7:authentication failed, or the user lacks a permission"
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
      description = "Duration, at most 86400 (default: ${DEFAULT-VALUE}).")
  private long seconds = 300;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Note for other operators.")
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
