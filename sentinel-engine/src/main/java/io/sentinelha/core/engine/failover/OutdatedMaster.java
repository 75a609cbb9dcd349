package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.OptionalLong;

/**
 * Takes the role from a master that has restarted with less data than a replica, while a pause or a
 * cooldown keeps that replica from taking over. Without a role, the server keeps its data, but
 * takes no writes and serves no replica. That lasts until the failover, until the replicas are
 * empty too, or until an operator promotes the server again, which is how a restore is declared.
 */
public record OutdatedMaster(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    DataNode node = master.node();
    if (!master.isDown() && !node.isFenced()) {
      return;
    }
    // A lossless group gives its servers their roles only in an election.
    if (master.protocol().hasRanks() || master.mode.followsSource()) {
      return;
    }
    if (node.isFenced()) {
      node.restartTracker.heldBack();
      if (isFailoverPaused() && hasOnlyEmptyReplicas() && mayCommand(node)) {
        new RoleCommands(ctx, master).reinstate(node);
      }
    } else if (mustBeHeldBack(node) && mayCommand(node)) {
      new RoleCommands(ctx, master).detach(node);
    }
  }

  /** The quorum must agree, or no failover could end the outage. */
  private boolean mustBeHeldBack(DataNode node) {
    return master.isObjectivelyDown()
        && !node.info().isReplica()
        && master.topology.hasLostData()
        && isFailoverPaused();
  }

  private boolean isFailoverPaused() {
    return master.isIdle()
        && new FailoverInhibitors(ctx, master)
            .restraint()
            .filter(restraint -> !restraint.isProtective())
            .isPresent();
  }

  /** Then no node has data to protect, and none can be a second master. */
  private boolean hasOnlyEmptyReplicas() {
    return !master.replicas().isEmpty()
        && master.replicas().stream().allMatch(this::isEmptyReplica);
  }

  private boolean isEmptyReplica(DataNode node) {
    return !node.isDown()
        && node.link.isOpenSince(node.info().receivedAt())
        && node.isReplicaOfMaster()
        && !node.info().isLoading()
        && node.info().keys().equals(OptionalLong.of(0));
  }

  /** Another supervisor's role change closes the connection, so the INFO must be from this one. */
  private boolean mayCommand(DataNode node) {
    return node.link.canSend(1)
        && node.link.isOpenSince(node.info().receivedAt())
        && !node.isInfoPending()
        && node.roleRetry.isDue(ctx.now);
  }
}
