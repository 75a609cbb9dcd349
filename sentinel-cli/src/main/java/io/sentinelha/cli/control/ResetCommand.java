package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code reset} command: sends SENTINEL RESET, but refuses while a master is down. */
@Command(
    name = "reset",
    description = {
      "Makes one supervisor forget replicas and supervisors that are gone.",
      "",
      "The supervisor forgets all of them and rediscovers the running ones within"
          + " seconds. Reset one supervisor at a time, and only while the master is up."
    },
    footer = {"  sentinel reset mymaster", "  sentinel reset 'cache-*'"})
public final class ResetCommand extends ClientCommand {

  @Parameters(paramLabel = "PATTERN", description = "A master's name, or a pattern with * and ?.")
  private String pattern = "";

  @Option(names = "--force", description = "Reset even if a master is down.")
  private boolean force;

  @Override
  public Integer call() {
    Glob wanted = Glob.of(Bytes.utf8(pattern));
    for (Map<String, String> master : target.request("MASTERS").maps()) {
      String name = master.getOrDefault("name", "");
      if (!force
          && wanted.matches(Bytes.utf8(name))
          && master.getOrDefault("flags", "").contains("s_down")) {
        throw new CommandFailedException(
            CommandFailedException.FAILED,
            TextValidator.visible(name)
                + " is down, so its replicas would not be rediscovered; add --force to reset anyway");
      }
    }
    long count = Long.parseLong(target.request("RESET", pattern).text());
    if (count == 0) {
      throw new CommandFailedException(
          CommandFailedException.NO_SUCH_MASTER, "no such master: see 'sentinel masters'");
    }
    printResult(
        "masters reset at " + target.address() + ": " + count, "Reset", Map.of("count", count));
    return 0;
  }
}
