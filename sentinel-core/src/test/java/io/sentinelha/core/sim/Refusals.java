package io.sentinelha.core.sim;

import java.util.Optional;

/**
 * When a bundled replica keeps its data rather than copy a primary that came back with less. A
 * server is taken for a bundled one if it has {@code sync-replicas}.
 *
 * @see "the server's LostWrites and EmptyMasters"
 */
final class Refusals {

  /** What a primary must have: a stream up to an offset. */
  record Claim(String stream, long offset) {}

  private final DataServer me;
  private boolean hasFollowed;
  private boolean isCopy;
  private Optional<Claim> inherited = Optional.empty();
  private boolean keepsMore;
  private boolean refusesEmpty;

  Refusals(DataServer me) {
    this.me = me;
  }

  boolean keepsMore() {
    return keepsMore;
  }

  boolean refusesEmpty() {
    return refusesEmpty;
  }

  /** A new process, or a promotion. */
  void forget() {
    hasFollowed = false;
    isCopy = false;
    inherited = Optional.empty();
    keepsMore = false;
    refusesEmpty = false;
  }

  /** The stream flows. */
  void flows() {
    forget();
    hasFollowed = true;
    isCopy = true;
  }

  /** It is about to obey REPLICAOF with another address. Supervisors never let the data go. */
  void ordered() {
    if (me.isPrimary()) {
      inherit(me.trust.confirmed());
    } else if (!me.fence.isUp()) {
      inherit(0);
    } else if (isCopy) {
      inherit(me.data().offset());
    }
    hasFollowed = false;
    keepsMore = false;
    refusesEmpty = false;
  }

  private void inherit(long offset) {
    inherited = offset > 0 ? Optional.of(new Claim(me.data().stream(), offset)) : Optional.empty();
  }

  /** It has reached its primary; returns whether it hangs up again. */
  boolean refuses(DataServer source) {
    if (!me.isSynchronous()) {
      return false;
    }
    if (tells(source)) {
      return true;
    }
    boolean erases =
        source.data().isEmpty()
            && !me.data().isEmpty()
            && !source.data().continues(me.data(), Long.MAX_VALUE);
    refusesEmpty |= erases;
    return erases;
  }

  /** It says what it has; returns whether the primary lacks some of that. */
  boolean tells(DataServer source) {
    boolean isLost = isToldOfLoss(source.trust);
    keepsMore = isLost || (keepsMore && !me.fence.isUp());
    return isLost;
  }

  private boolean isToldOfLoss(Trust primary) {
    Claim all = new Claim(me.data().stream(), me.data().offset());
    boolean lacksHistory =
        hasFollowed
            ? primary.admitsLossOf(me, all)
            : !primary.wasPromoted()
                && inherited.filter(claim -> primary.admitsLossOf(me, claim)).isPresent();
    return lacksHistory || primary.isOutrankedBy(me);
  }
}
