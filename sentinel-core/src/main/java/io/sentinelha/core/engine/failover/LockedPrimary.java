package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * A primary that refuses the supervisors' password counts as down, but may be well. Replacing it
 * would leave two: it cannot be told to follow, and its clients go on writing. So it is kept as
 * long as it answers and a replica is linked to it; a stranger at its address has none.
 */
final class LockedPrimary {

  private LockedPrimary() {}

  /** Until when it is kept if it says no more; empty when it is not. */
  static Optional<Restraint> kept(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    if (!node.link.isLockedOut() || node.link.isRefused()) {
      return Optional.empty();
    }
    long until = node.link.view().lastReply() + LinkView.LATELY_MILLIS;
    return ctx.now < until && primary.replicas().stream().anyMatch(LockedPrimary::isLinked)
        ? Optional.of(new Restraint(until, Restraint.LOGIN_REFUSED))
        : Optional.empty();
  }

  private static boolean isLinked(DataNode replica) {
    return !replica.isDown()
        && replica.role().reported() == Role.REPLICA
        && replica.info().replicationUp()
        && replica.info().follows().equals(Optional.of(replica.primary.node().address));
  }
}
