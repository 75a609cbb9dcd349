package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Blocks the failover of a master that rejects the supervisors' password but still works. It could
 * not be demoted, so a failover would cause a split brain. The block needs a connected replica,
 * which an unrelated server at the same address would not have.
 */
final class AuthRejectingMaster {

  private AuthRejectingMaster() {}

  /** The block, which each new reply extends; empty if there is none. */
  static Optional<Restraint> restraint(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    if (!node.link.isAuthRejected() || node.link.isRefused()) {
      return Optional.empty();
    }
    long until = node.link.view().lastReply() + LinkView.LATELY_MILLIS;
    return ctx.now < until && master.replicas().stream().anyMatch(AuthRejectingMaster::isLinked)
        ? Optional.of(new Restraint(until, Restraint.LOGIN_REFUSED))
        : Optional.empty();
  }

  /** A replica that rejects the login too is judged by its last INFO. */
  private static boolean isLinked(DataNode replica) {
    return (!replica.isDown() || replica.link.isAuthRejected())
        && replica.isReplicaOfMaster()
        && replica.info().replicationUp();
  }
}
