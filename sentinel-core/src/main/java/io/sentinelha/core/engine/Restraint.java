package io.sentinelha.core.engine;

/**
 * Why no failover of a primary begins by itself at present. Orders of operators are carried out all
 * the same.
 *
 * @param until the moment at which that ends
 * @param reason for people
 */
public record Restraint(long until, String reason) {

  /** A reason that lasts for as long as it is true, whatever {@code until} says at the moment. */
  public static final String LOGIN_REFUSED =
      "the master runs and a replica follows it, but it refuses the supervisors' login";

  /** A reason that ends before {@code until} if the writes stop. */
  public static final String REPLICAS_RECEIVE_WRITES =
      "the master does not answer the supervisors, but its replicas still receive client writes";
}
