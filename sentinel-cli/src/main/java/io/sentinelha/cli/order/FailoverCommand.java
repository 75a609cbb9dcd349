package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Refusal;
import io.sentinelha.resp.client.RespClient;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code failover} command: forces a failover on one supervisor, without an election. */
@Command(
    name = "failover",
    description = {
      "Promotes a replica now, without the agreement of the other supervisors.",
      "",
      "Use this when the master is down and automatic failover does not happen. Writes"
          + " that no replica received are lost; for a healthy master use 'sentinel"
          + " switchover'. Asks for confirmation on a terminal.",
      "",
      "Exits with status 6 if the old master is running but rejects the supervisors,"
          + " and so remains a master."
    },
    footer = "  sentinel failover mymaster --yes")
public final class FailoverCommand extends ClientCommand {

  private static final Duration LOOK = Duration.ofMillis(20);

  /** A replica may first catch up for five seconds, during which no flag shows the failover. */
  private static final Duration CATCH_UP = Duration.ofSeconds(6);

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() {
    Handover handover = new Handover(target, name, out());
    handover.propose("The best replica takes over, even if it lacks writes", yes);
    handover.carryOut(
        "Failover",
        () -> {
          target.ask("FAILOVER", name);
          awaitEnd(handover);
        });
    if (handover.runsOutOfReach()) {
      handover.verify();
    }
    return 0;
  }

  /** Needs no timeout: the supervisor aborts after its failover-timeout. */
  private void awaitEnd(Handover handover) {
    long begunBy = System.nanoTime() + CATCH_UP.toNanos();
    do {
      LockSupport.parkNanos(LOOK.toNanos());
    } while (!handover.hasMoved() && (System.nanoTime() - begunBy < 0 || isUnderWay()));
    if (!handover.hasMoved()) {
      throw new Refusal(
          Refusal.FAILED, "the failover was aborted; run 'sentinel explain' to see why");
    }
  }

  private boolean isUnderWay() {
    return RespClient.toMap(target.ask("MASTER", name).value())
        .getOrDefault("flags", "")
        .contains("failover_in_progress");
  }
}
