package io.sentinelha.core.engine;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * A reason why automatic failover of a master is blocked. Forced failovers still run. Code decides
 * by its {@link RestraintKind}; the reason is only shown.
 *
 * <p>It is not a record, because that would make the kind a part of the released Java API.
 */
public final class Restraint {

  /** Followed by the operator's note, if there is one. */
  public static final String PAUSED = "paused by an operator";

  public static final String LOGIN_REFUSED =
      "the master is running and has a connected replica, but it refuses the"
          + " supervisors' login";

  public static final String REPLICAS_RECEIVE_WRITES =
      "the master does not answer the supervisors, but its replicas still receive client writes";

  public static final String IMPORTING = "the master replicates from a server outside the group";

  /** Followed by what the best replica may lack. */
  public static final String AWAITS_MASTER = "the master may return with data that no replica has";

  final RestraintKind kind;
  private final long until;
  private final String reason;

  Restraint(RestraintKind kind, long until, String reason) {
    this.kind = kind;
    this.until = until;
    this.reason = reason;
  }

  /**
   * The released constructor, whose callers can state a kind only by starting the reason with one
   * of the constants. The product itself uses {@link RestraintFactory#create}.
   */
  public Restraint(long until, String reason) {
    this(
        Stream.of(RestraintKind.values())
            .filter(named -> reason.startsWith(named.reason()))
            .findFirst()
            .orElse(RestraintKind.COOLDOWN),
        until,
        reason);
  }

  /** When it ends at the latest, on the engine's clock; Long.MAX_VALUE if it has no deadline. */
  public long until() {
    return until;
  }

  /** Text for operators. */
  public String reason() {
    return reason;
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
    return until == Long.MAX_VALUE ? this : new Restraint(kind, until - moment, reason);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Restraint that
        && kind == that.kind
        && until == that.until
        && reason.equals(that.reason);
  }

  @Override
  public int hashCode() {
    return Objects.hash(until, reason);
  }

  @Override
  public String toString() {
    return "Restraint[until=" + until + ", reason=" + reason + "]";
  }
}
