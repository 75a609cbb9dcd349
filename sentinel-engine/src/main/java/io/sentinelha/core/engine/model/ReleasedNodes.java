package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The replicas that SENTINEL RESET has asked to forget. Only a healthy master can list its replicas
 * again, so they are kept while a failover may need them. A node that an operator has split off is
 * not erased in that time.
 *
 * <p>A lossless group of stock servers forgets only nodes that are split off. Any other may hold
 * acknowledged writes, and no master would list it after a restart without a role.
 */
public record ReleasedNodes(EngineContext ctx, MonitoredMaster master) {

  /** Releases every replica, and returns whether the group can be discovered again now. */
  public boolean releaseAll() {
    for (DataNode replica : master.replicas()) {
      if (replica.isReachable() || !isReplicaSet()) {
        replica.releasedAt = ctx.now;
        replica.scheduleInfo();
      }
    }
    master.scheduleSave();
    return canMasterList()
        || (!isReplicaSet() && master.replicas().stream().noneMatch(DataNode::isReachable));
  }

  /** Whether the known nodes are the only record of the servers that confirm writes. */
  private boolean isReplicaSet() {
    return master.settings().isLossless()
        && master.rememberedView.isEmpty()
        && master.nodes().stream().allMatch(node -> node.info().report().isEmpty());
  }

  /** The replicas that a reset does not forget at once. */
  public Set<DataNode> kept() {
    return isReplicaSet() ? new HashSet<>(master.replicas()) : needed();
  }

  /** Ends the release of the nodes that have not left, once all have reported. */
  private void keepMembers() {
    for (DataNode replica : master.replicas()) {
      if (replica.isReleased() && !master.topology.isSplitOff(replica)) {
        replica.releasedAt = EngineTime.NEVER;
        master.scheduleSave();
      }
    }
  }

  /** Completes a reset that had to keep nodes. */
  public void run() {
    if (master.replicas().stream().noneMatch(DataNode::isReleased)) {
      return;
    }
    // The saved state omits a node that is split off, which only a later INFO may show.
    List<Endpoint> saved = master.durable().replicas();
    if (master.replicas().stream()
        .anyMatch(r -> master.topology.isSplitOff(r) && saved.contains(r.address))) {
      master.scheduleSave();
    }
    if (isReplicaSet()) {
      if (master.replicas().stream().anyMatch(this::isUnread)) {
        return;
      }
      keepMembers();
    }
    if (!canMasterList()) {
      return;
    }
    Set<DataNode> needed = needed();
    for (DataNode replica : List.copyOf(master.replicas())) {
      if (!replica.isReleased() || needed.contains(replica) || isUnread(replica)) {
        continue;
      }
      if (replica.isReachable() && replica.isReplicaOfMaster()) {
        replica.releasedAt = EngineTime.NEVER;
        master.scheduleSave();
      } else {
        forget(replica);
      }
    }
  }

  /** Supervisors exchange a replica set, so without a record a peer would bring the node back. */
  private void forget(DataNode replica) {
    if (isReplicaSet()) {
      master.removals.merge(
          new Removal(
              Removal.Kind.REPLICA,
              ctx.announced(replica.address).toString(),
              master.removals.nextStamp(0),
              Removal.State.REMOVED));
      ctx.wakeAt(ctx.now);
    }
    master.removeReplica(replica);
  }

  /**
   * The replicas that the last failover has yet to reconfigure, which the master cannot list, and
   * their sources, by which they are known not to be split off.
   */
  private Set<DataNode> needed() {
    Set<DataNode> needed = new HashSet<>();
    for (DataNode replica : master.replicas()) {
      if (replica.awaitsRepointing()
          && replica.isReachable()
          && replica.info().isReplica()
          && !replica.followsMaster()
          && !master.topology.isSplitOff(replica)) {
        needed.add(replica);
        master.topology.upstream(replica).ifPresent(needed::add);
      }
    }
    return needed;
  }

  private boolean canMasterList() {
    DataNode current = master.current();
    return master.isIdle()
        && !current.isDown()
        && !current.link.isRefused()
        && current.link.silence(ctx.now) <= Timings.WATCH_POLL
        && current.role.reported == Role.PRIMARY;
  }

  /** Whether it owes an INFO since the reset. The operator may have split it off just before. */
  public boolean isUnread(DataNode node) {
    return node.isReachable() && node.info().receivedAt() < node.releasedAt;
  }
}
