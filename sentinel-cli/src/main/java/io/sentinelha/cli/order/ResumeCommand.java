package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code resume} command: ends a {@link PauseCommand pause} early. */
@Command(
    name = "resume",
    mixinStandardHelpOptions = false,
    description = "Ends a pause early and re-enables automatic failover of a master.",
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:invalid command line",
      "3:no master with that name is monitored",
      "4:the supervisor cannot be reached",
      "7:authentication failed, or the user lacks a permission"
    },
    footer = {"  sentinel resume mymaster"})
public final class ResumeCommand extends ClientCommand {

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Override
  public Integer call() {
    String answer = target.ask(PauseCommand.PATIENCE, List.of("RESUME", name)).text();
    tell(answer, "Resume", Map.of("name", name, "answer", answer));
    return 0;
  }
}
