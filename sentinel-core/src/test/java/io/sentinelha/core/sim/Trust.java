package io.sentinelha.core.sim;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Rank;
import java.util.HashSet;
import java.util.Set;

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

  /** Replicas that have more, and are waited for; they outlast a restart. */
  private final Set<DataServer> keepers = new HashSet<>();

  private long from;
  private long confirmed;
  private long firstConfirmedAt = Long.MAX_VALUE;
  private boolean wasPromoted;
  private boolean beganAsPrimary;
  private long beganAt;
  private Rank began = Ranking.LOWEST;

  Trust(DataServer me) {
    this.me = me;
  }

  private long now() {
    return me.world.scheduler.now();
  }

  void restarted(boolean hasItsDisk) {
    Set<DataServer> awaited = hasItsDisk ? Set.copyOf(keepers) : Set.of();
    changedRole();
    keepers.addAll(awaited);
    wasPromoted = false;
    beganAsPrimary = me.isPrimary();
    began = me.ranking.asPrimary();
    beganAt = me.ranking.rank().map(Rank::offset).orElse(me.data().offset());
    from = me.isPrimary() ? now() + SETTLING_MILLIS : 0;
  }

  void changedRole() {
    keepers.clear();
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
    return now() >= from && keepers.isEmpty();
  }

  /** A replica follows. */
  void attached(DataServer replica) {
    keepers.remove(replica);
  }

  private boolean isUnproven() {
    return beganAsPrimary && firstConfirmedAt == Long.MAX_VALUE;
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
  boolean admitsLossOf(DataServer replica, Refusals.Claim claim) {
    History own = me.data().history();
    boolean lacks =
        me.isPrimary()
            && own.heldOf(claim.stream()) < claim.offset()
            && claim.offset() >= own.forkedAt()
            && now() - firstConfirmedAt < NodeInfo.SETTLED_MILLIS;
    return admits(replica, lacks);
  }

  /** The same by the replica's rank. */
  boolean isOutrankedBy(DataServer replica) {
    Dataset held = replica.data();
    Rank theirs = replica.ranking.rank().orElse(Ranking.LOWEST);
    if (!isUnproven() || held.isEmpty() || !Ranking.isAbove(theirs, began)) {
      return false;
    }
    boolean lacks = me.data().history().heldOf(held.stream()) < held.offset();
    if (!lacks) {
      me.ranking.raiseTo(theirs);
      began = theirs;
    }
    return admits(replica, lacks && held.offset() > beganAt);
  }

  private boolean admits(DataServer replica, boolean lacks) {
    if (lacks) {
      from = now() + OUTDATED_MILLIS;
      if (isUnproven()) {
        keepers.add(replica);
      }
    }
    return lacks;
  }
}
