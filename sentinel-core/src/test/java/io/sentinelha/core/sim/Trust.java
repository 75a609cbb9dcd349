package io.sentinelha.core.sim;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;

/**
 * Whether a bundled primary confirms writes: not right after its start, and not while a replica has
 * more than it came back with.
 *
 * @see "the server's SyncedWrites"
 */
final class Trust {

  private static final long SETTLING_MILLIS = 2_500;
  private static final long OUTDATED_MILLIS = 5_000;

  private final DataServer me;
  private long from;
  private long confirmed;
  private long firstConfirmedAt = Long.MAX_VALUE;
  private boolean wasPromoted;
  private boolean beganAsPrimary;
  private boolean beganWithDump;

  Trust(DataServer me) {
    this.me = me;
  }

  private long now() {
    return me.world.scheduler.now();
  }

  void restarted(boolean fromDump) {
    beganWithDump = fromDump;
    changedRole();
    wasPromoted = false;
    beganAsPrimary = me.isPrimary();
    from = me.isPrimary() ? now() + SETTLING_MILLIS : 0;
  }

  void changedRole() {
    confirmed = 0;
    beganAsPrimary = false;
    firstConfirmedAt = Long.MAX_VALUE;
    wasPromoted |= me.isPrimary();
  }

  /** Whether this process was made a primary, and did not begin as one. */
  boolean wasPromoted() {
    return wasPromoted;
  }

  boolean isGiven() {
    return now() >= from;
  }

  /** Up to where clients were told that replicas have their writes. */
  long confirmed() {
    return confirmed;
  }

  void confirms(long offset) {
    confirmed = Math.max(confirmed, offset);
    firstConfirmedAt = Math.min(firstConfirmedAt, now());
  }

  /** A replica says what it has; returns whether it is told that this is missing here. */
  boolean admitsLossOf(Refusals.Claim claim) {
    History own = me.data().history();
    boolean lacks =
        me.isPrimary()
            && own.heldOf(claim.stream()) < claim.offset()
            && claim.offset() >= own.forkedAt()
            && now() - firstConfirmedAt < NodeInfo.SETTLED_MILLIS;
    if (lacks) {
      from = now() + OUTDATED_MILLIS;
    }
    return lacks;
  }

  /** The same for a replica that knows only what its data are. */
  boolean admitsToLessThan(Dataset held) {
    History own = me.data().history();
    long further = beganWithDump ? held.offset() : held.history().heldOf(own.previousId());
    boolean lacks =
        beganAsPrimary
            && firstConfirmedAt == Long.MAX_VALUE
            && !held.stream().equals(own.id())
            && (own.forkedAt() <= 1 ? !held.isEmpty() : further >= own.forkedAt());
    if (lacks) {
      from = now() + OUTDATED_MILLIS;
    }
    return lacks;
  }
}
