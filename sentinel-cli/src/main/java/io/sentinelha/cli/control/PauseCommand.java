package io.sentinelha.cli.control;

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
    description = {
      "Suspends automatic failover of a master, for example during maintenance.",
      "",
      "The pause applies to all Sentinel HA supervisors of the master. They keep"
          + " monitoring, and manual commands such as 'sentinel switchover' still work. It"
          + " ends when the time is up, or with 'sentinel resume'."
    },
    exitCodeList = {
      "0:success; the output says how many supervisors confirmed",
      ClientCommand.NO_SUCH_MASTER
    },
    footer = {
      "  sentinel pause mymaster",
      "  sentinel pause mymaster --for 900 --reason 'new switches in rack 4'"
    })
public final class PauseCommand extends ClientCommand {

  static final Duration TIMEOUT = Duration.ofSeconds(10);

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
    List<String> request = new ArrayList<>(List.of("PAUSE", name, Long.toString(seconds)));
    reason.ifPresent(text -> request.addAll(List.of("REASON", text)));
    String answer = target.request(TIMEOUT, request).text();
    printResult(answer, "Pause", Map.of("name", name, "answer", answer));
    return 0;
  }
}
