package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Asks a group's first supervisor to replace a healthy master, and times the result. */
final class TimedFailover {

  private enum FailoverKind {
    SWITCHOVER,
    FAILOVER
  }

  /**
   * The supervisor's reply, the resulting master's port, and the milliseconds until the supervisor
   * reported a new master (negative if it never did).
   */
  record Outcome(String answer, int master, double announcedMillis) {

    boolean hasMoved() {
      return announcedMillis >= 0;
    }
  }

  private static final int TIMEOUT_MILLIS = 60_000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--command",
      defaultValue = "FAILOVER",
      description =
          "Command for Sentinel HA: ${COMPLETION-CANDIDATES}."
              + " redis-sentinel always gets FAILOVER.")
  private FailoverKind kind;

  String command(Contender contender) {
    return "SENTINEL " + (contender == Contender.REDIS ? FailoverKind.FAILOVER : kind);
  }

  /** Sends the command and waits for a new master. An unknown command is a usage error. */
  Outcome execute(Contender contender, ProcessGroup group) throws IOException {
    int former = group.primary().port;
    String command = command(contender);
    long start = System.nanoTime();
    try (RespClient supervisor = group.supervisorAt(group.supervisors().get(0).port)) {
      supervisor.send((command + " " + ProcessGroup.NAME).split(" "));
      RespValue reply = supervisor.receive(TIMEOUT_MILLIS);
      String answer = RespClient.text(reply);
      if (reply instanceof RespValue.ErrorReply) {
        if (isUnknown(answer)) {
          throw new ParameterException(
              spec.commandLine(),
              "the supervisor has no " + command + " (" + answer + "): try another --command");
        }
        return new Outcome(answer, former, -1);
      }
      try {
        Await.until(
            "a master other than " + former,
            TIMEOUT_MILLIS,
            () -> ProcessGroup.primaryAt(supervisor).filter(port -> port != former).isPresent());
      } catch (IllegalStateException e) {
        return new Outcome(answer + ", but " + e.getMessage(), former, -1);
      }
      double told = SummaryStatistics.millis(start, System.nanoTime());
      group.primaryIs(ProcessGroup.primaryAt(supervisor).orElseThrow());
      return new Outcome(answer, group.primary().port, told);
    }
  }

  /** Returns true if the error reply means an unknown command. */
  static boolean isUnknown(String error) {
    return error.toLowerCase(Locale.ROOT).startsWith("err unknown");
  }
}
