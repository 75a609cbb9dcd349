package io.sentinelha.core.engine;

import java.util.stream.Stream;

/**
 * A reason why automatic failover of a master is blocked. Forced failovers still run.
 *
 * @param until when it ends at the latest, on the engine's clock
 * @param reason text for operators
 */
public record Restraint(long until, String reason) {

  /** Followed by the operator's note, if there is one. */
  public static final String PAUSED = "paused by an operator";

  // The protective waits. They share one deadline, and end sooner with their condition.

  public static final String LOGIN_REFUSED =
      "the master is running and has a connected replica, but it refuses the"
          + " supervisors' login";

  public static final String REPLICAS_RECEIVE_WRITES =
      "the master does not answer the supervisors, but its replicas still receive client writes";

  public static final String IMPORTING = "the master replicates from a server outside the group";

  /** Followed by what the best replica may lack. */
  public static final String AWAITS_MASTER = "the master may return with data that no replica has";

  /** Whether max-failover-delay limits it; otherwise it is the operator's own choice. */
  public boolean isProtective() {
    return Stream.of(LOGIN_REFUSED, REPLICAS_RECEIVE_WRITES, IMPORTING, AWAITS_MASTER)
        .anyMatch(reason::startsWith);
  }

  /** The subcommand of {@code sentinel} that ends it. */
  public String subcommand() {
    return reason.startsWith(PAUSED) ? "resume" : "failover";
  }
}
