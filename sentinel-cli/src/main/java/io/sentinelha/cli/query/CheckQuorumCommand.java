package io.sentinelha.cli.query;

import io.sentinelha.cli.base.ClientCommand;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code ckquorum} command: sends SENTINEL CKQUORUM and prints the reply. */
@Command(
    name = "ckquorum",
    description = "Checks that enough supervisors are reachable for a failover, and fails if not.",
    footer = "  sentinel ckquorum mymaster")
public final class CheckQuorumCommand extends ClientCommand {

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Override
  public Integer call() {
    String answer = target.request("CKQUORUM", name).text();
    printResult(answer, "QuorumCheck", Map.of("name", name, "answer", answer));
    return 0;
  }
}
