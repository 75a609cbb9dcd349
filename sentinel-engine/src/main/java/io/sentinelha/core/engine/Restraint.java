package io.sentinelha.core.engine;

/**
 * A reason why automatic failover of a master is blocked. Forced failovers still run.
 *
 * @param kind what code decides by
 * @param until when it ends at the latest, on the engine's clock, or {@link #NO_DEADLINE}
 * @param details text that continues the kind's reason; may be empty
 */
public record Restraint(RestraintKind kind, long until, String details) {

  /** The {@link #until} of a wait that ends only with its condition. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Text for operators. */
  public String reason() {
    return kind.reason() + details;
  }

  public boolean expires() {
    return until != NO_DEADLINE;
  }

  /** The time left, as replies and events state it: -1 if there is no deadline, as for TTL. */
  public long millisLeft(long now) {
    return expires() ? until - now : -1;
  }

  /** Whether an operator has paused failovers. */
  public boolean isPause() {
    return kind == RestraintKind.PAUSE;
  }

  /** Whether it is a wait that protects data; otherwise it is the operator's own choice. */
  public boolean isProtective() {
    return kind.isProtective();
  }

  /** The subcommand of {@code sentinel} that ends it. */
  public String subcommand() {
    return isPause() ? "resume" : "failover";
  }

  /** The same restraint on a clock that starts at this moment. */
  public Restraint countedFrom(long moment) {
    return expires() ? new Restraint(kind, until - moment, details) : this;
  }
}
