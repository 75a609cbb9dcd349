package io.sentinelha.cli.control;

import io.sentinelha.cli.base.CommandFailedException;
import java.io.PrintWriter;

/** Warns before a quorum is set that the supervisors cannot reach. */
final class QuorumWarning {

  private QuorumWarning() {}

  /** Asks on a terminal. A script proceeds, because it may start more supervisors next. */
  static void confirm(long quorum, long reachable, boolean isConfirmed, PrintWriter err) {
    if (quorum <= reachable) {
      return;
    }
    err.println(
        "warning: quorum "
            + quorum
            + " cannot be reached with "
            + reachable
            + (reachable == 1 ? " running supervisor" : " running supervisors")
            + ", so the master would not be failed over. Lower the quorum or add supervisors.");
    err.flush();
    if (!isConfirmed && !Prompt.confirm("").orElse(true)) {
      throw new CommandFailedException(CommandFailedException.FAILED, "nothing was done");
    }
  }
}
