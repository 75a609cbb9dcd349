package io.sentinelha.core.engine;

/** What a {@link Restraint} waits for. */
public enum RestraintKind {
  /** The details are the operator's note, if there is one. */
  PAUSE("paused by an operator"),
  COOLDOWN("failover-cooldown has not passed since the last failover"),
  JUST_RESUMED("failovers have just been allowed, and the master may be back"),
  LOGIN_REFUSED(
      "the master is running and has a connected replica, but it refuses the supervisors' login"),
  REPLICAS_RECEIVE_WRITES(
      "the master does not answer the supervisors, but its replicas still receive client writes"),
  IMPORTING("the master replicates from a server outside the group"),
  /** The details are what the best replica may lack. */
  AWAITS_MASTER("the master may return with data that no replica has");

  private final String reason;

  RestraintKind(String reason) {
    this.reason = reason;
  }

  /** The text for operators, without details. */
  public String reason() {
    return reason;
  }

  /** The waits that protect data share one deadline, and end sooner with their condition. */
  boolean isProtective() {
    return switch (this) {
      case PAUSE, COOLDOWN, JUST_RESUMED -> false;
      case LOGIN_REFUSED, REPLICAS_RECEIVE_WRITES, IMPORTING, AWAITS_MASTER -> true;
    };
  }
}
