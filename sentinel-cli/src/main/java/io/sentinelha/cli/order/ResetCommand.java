package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Refusal;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** SENTINEL RESET. */
@Command(
    name = "reset",
    description = {
      "Makes one supervisor forget replicas and supervisors that are gone.",
      "",
      "It forgets all of them, and finds the living ones again within seconds. Reset one"
          + " supervisor at a time, and only while the master is up."
    },
    footer = {"  sentinel reset mymaster", "  sentinel reset 'cache-*'"})
public final class ResetCommand extends ClientCommand {

  @Parameters(paramLabel = "PATTERN", description = "A master's name, or a pattern with * and ?.")
  private String pattern = "";

  @Override
  public Integer call() {
    long count = Long.parseLong(target.ask("RESET", pattern).text());
    if (count == 0) {
      throw new Refusal(Refusal.NO_SUCH_PRIMARY, "no such master: see 'sentinel masters'");
    }
    tell("masters reset at " + target.address() + ": " + count, "Reset", Map.of("count", count));
    return 0;
  }
}
