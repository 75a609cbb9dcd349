package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Poll;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code failover} command: forces a failover on one supervisor, without an election. */
@Command(
    name = "failover",
    description = {
      "Promotes a replica now, even if that loses writes.",
      "",
      "Use this when the master is down and automatic failover does not happen. Writes"
          + " that no replica received are lost; for a healthy master use 'sentinel"
          + " switchover'. Asks for confirmation on a terminal. The other supervisors need not agree"
          + " that the master is down, but a lossless group needs the votes of a majority. To rule"
          + " out a server, stop it first."
    },
    exitCodeList = {
      ClientCommand.NO_SUCH_MASTER,
      "6:the old master is running but rejects the supervisors, and so remains a master"
    },
    footer = "  sentinel failover mymaster --yes")
public final class FailoverCommand extends ClientCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** A replica may first catch up for five seconds, during which no flag shows the failover. */
  private static final Duration CATCH_UP = Duration.ofSeconds(6);

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() {
    String name = master.get();
    ManualMasterChange change = new ManualMasterChange(target, name, output());
    change.confirmPlan(
        "The best replica takes over, even if it lacks writes",
        "what-if, without this command",
        yes);
    change.execute(
        "Failover",
        () -> {
          target.request("FAILOVER", name);
          awaitEnd(name, change);
        });
    if (change.hasMoved() && change.oldMasterRejectsSupervisors()) {
      change.verify();
    }
    return 0;
  }

  /** Needs no timeout: the supervisor aborts after its failover-timeout. */
  private void awaitEnd(String name, ManualMasterChange change) {
    Poll catchUp = Poll.every(POLL_INTERVAL).atMost(CATCH_UP);
    do {
      catchUp.pause();
    } while (!change.hasMoved() && (!catchUp.isOver() || isInProgress(name)));
    if (!change.hasMoved() && !change.isPromotedAgain()) {
      throw new CommandFailedException(
          "the failover was aborted" + reason(name) + "; 'sentinel explain' has the details");
    }
  }

  /** An abort can leave a copy running, after which the group fails over automatically. */
  private String reason(String name) {
    try {
      return target.request("HISTORY", name, "COUNT", "1").maps().stream()
          .filter(record -> "aborted".equals(record.get("outcome")))
          .map(record -> ": " + record.getOrDefault("reason", ""))
          .findFirst()
          .orElse("");
    } catch (CommandFailedException e) {
      return ""; // Redis Sentinel has no history.
    }
  }

  private boolean isInProgress(String name) {
    return target.request("MASTER", name).instance().isFailingOver();
  }
}
