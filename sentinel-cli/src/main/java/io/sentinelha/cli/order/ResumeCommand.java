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
    description = "Lets failovers of a master begin by themselves again, before a pause is over.",
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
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
