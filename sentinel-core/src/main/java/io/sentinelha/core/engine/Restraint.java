package io.sentinelha.core.engine;

/**
 * A reason why automatic failover of a master is blocked. Forced failovers still run.
 *
 * @param until when it ends, on the engine's clock
 * @param reason text for operators
 */
public record Restraint(long until, String reason) {

  /** Followed by the operator's note, if there is one. */
  public static final String PAUSED = "paused by an operator";

  /** Lasts as long as the condition holds; {@code until} keeps moving. */
  public static final String LOGIN_REFUSED =
      "the master is running and has a connected replica, but it refuses the"
          + " supervisors' login";

  /** Ends before {@code until} if the writes stop. */
  public static final String REPLICAS_RECEIVE_WRITES =
      "the master does not answer the supervisors, but its replicas still receive client writes";
}
