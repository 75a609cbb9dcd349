package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ClientCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that remove a replica or a supervisor from a group. */
public final class RemoveCommands {

  /** Longer than the supervisor's own timeout for a membership or replica set change. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private RemoveCommands() {}

  /** SENTINEL REMOVE-REPLICA. */
  @Command(
      name = "remove-replica",
      description = {
        "Makes all supervisors forget a replica and stop reconfiguring it.",
        "",
        "The server itself is not changed: stop it, or send it REPLICAOF NO ONE. It is monitored"
            + " again when it next connects to the master. In a lossless group of bundled servers,"
            + " stop it first; it also leaves the replica set."
      },
      footer = {"  sentinel remove-replica mymaster 10.0.0.3:6379"})
  public static final class Replica extends ClientCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The master's name.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "HOST:PORT", description = "The replica's address.")
    private String replica = "";

    @Override
    public Integer call() {
      String answer = target.request(TIMEOUT, List.of("REMOVE-REPLICA", name, replica)).text();
      printResult(
          answer, "RemoveReplica", Map.of("name", name, "replica", replica, "answer", answer));
      return 0;
    }
  }

  /** SENTINEL REMOVE-SUPERVISOR. */
  @Command(
      name = "remove-supervisor",
      description = {
        "Makes all supervisors stop counting a supervisor that is permanently gone.",
        "",
        "Stop it first; if it restarts, it is counted again. In a supervisor cluster this"
            + " is the same as 'sentinel cluster force-leave', and applies to all masters."
      },
      footer = {"  sentinel remove-supervisor mymaster 10.0.0.13:26379"})
  public static final class Supervisor extends ClientCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The master's name.")
    private String name = "";

    @Parameters(
        index = "1",
        paramLabel = "SUPERVISOR",
        description = "Its HOST:PORT or id, or its node name in a cluster.")
    private String supervisor = "";

    @Override
    public Integer call() {
      String reply = target.request(TIMEOUT, List.of("REMOVE-SUPERVISOR", name, supervisor)).text();
      String answer = reply.equals("OK") ? "Removed from the cluster" : reply;
      printResult(
          answer,
          "RemoveSupervisor",
          Map.of("name", name, "supervisor", supervisor, "answer", answer));
      return 0;
    }
  }
}
