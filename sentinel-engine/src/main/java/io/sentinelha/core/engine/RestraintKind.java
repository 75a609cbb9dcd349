package io.sentinelha.core.engine;

/** What a {@link Restraint} waits for. */
public enum RestraintKind {
  PAUSE(Restraint.PAUSED),
  COOLDOWN("failover-cooldown has not passed since the last failover"),
  JUST_RESUMED("failovers have just been allowed, and the master may be back"),
  LOGIN_REFUSED(Restraint.LOGIN_REFUSED),
  REPLICAS_RECEIVE_WRITES(Restraint.REPLICAS_RECEIVE_WRITES),
  IMPORTING(Restraint.IMPORTING),
  AWAITS_MASTER(Restraint.AWAITS_MASTER);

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
