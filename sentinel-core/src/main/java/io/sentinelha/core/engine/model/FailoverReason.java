package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;

/** Why this supervisor runs a failover. */
public sealed interface FailoverReason
    permits FailoverReason.Outage, FailoverReason.Forced, FailoverReason.Planned {

  /** The quorum has marked the master as down. */
  record Outage() implements FailoverReason {}

  /** An operator sent SENTINEL FAILOVER. It needs other votes only in a lossless group. */
  record Forced() implements FailoverReason {}

  /** The master need not be down, but a majority must vote, and no write may be lost. */
  sealed interface Planned extends FailoverReason permits SwitchoverRequest, Reelection {

    /** When the attempt is given up, and writes must resume. */
    long until();

    /** The time limit of each step that cannot be undone. */
    long millis();
  }

  /**
   * Another node is to take over.
   *
   * @param requestId the client that waits for the result; 0 if none does
   * @param to the requested replica; empty for the best one
   */
  record SwitchoverRequest(long requestId, Optional<Endpoint> to, long until, long millis)
      implements Planned {

    SwitchoverRequest answered() {
      return new SwitchoverRequest(0, to, until, millis);
    }
  }

  /** The master is to be confirmed in a newer epoch, which supersedes an unfinished failover. */
  record Reelection(long until, long millis) implements Planned {}
}
