package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SuspendedPolicy;
import java.util.Optional;

/**
 * Keeps a promotion from evicting keys. A node whose data does not fit gets {@code noeviction}
 * first, so that it keeps the data and refuses writes instead. As soon as a replica with enough
 * memory has caught up, the leader switches over to that, once.
 *
 * <p>The node gets its policy back when that evicts nothing: it is a replica again, or its limit
 * was raised. Only the leader knows that policy, and does not save it. If the leader restarts, the
 * node keeps {@code noeviction}, which loses nothing, and which status reports as a difference.
 */
public record EvictionSuspension(EngineContext ctx, MonitoredMaster master) {

  /** The role change to send in place of this one, which may be a promotion. */
  public LinkRequest.ChangeRole protect(DataNode node, LinkRequest.ChangeRole change) {
    KeyStats stats = node.data().stats();
    if (change.master().isPresent() || !MemoryFit.wouldEvict(stats, memory(master.node()))) {
      return change;
    }
    if (node.task.suspendedPolicy.isEmpty()) {
      master.events.publish(EventName.EVICTION_SUSPENDED, node, details(stats.memory()));
    }
    node.task.suspendedPolicy =
        Optional.of(new SuspendedPolicy(stats.memory(), ctx.now, !isHandover()));
    return change.withoutEviction();
  }

  public void run() {
    for (DataNode node : master.nodes()) {
      node.task.suspendedPolicy.ifPresent(suspended -> review(node, suspended));
    }
  }

  private void review(DataNode node, SuspendedPolicy suspended) {
    if (!master.isIdle() || node.isInfoPending() || node.info().receivedAt() <= suspended.at()) {
      return;
    }
    MemoryUse now = memory(node);
    if (!now.policy().equals(MemoryUse.NO_EVICTION)) {
      // An operator has chosen a policy, or the node has refused or lost the change.
      node.task.suspendedPolicy = Optional.empty();
    } else if ((isSettledReplica(node) || hasGainedMemory(now, suspended))
        && node.link.canSend(1)) {
      String policy = suspended.before().policy();
      node.task.suspendedPolicy = Optional.empty();
      node.send(new LinkRequest.SetEvictionPolicy(policy));
      node.requestInfo(); // The next promotion must know that the node evicts again.
      MemoryUse restored = new MemoryUse(now.limit(), now.used(), policy);
      master.events.publish(EventName.EVICTION_RESUMED, node, details(restored));
    } else if (node == master.node() && suspended.maySwitchOver()) {
      replicaThatFits()
          .ifPresent(target -> {
            node.task.suspendedPolicy =
                Optional.of(new SuspendedPolicy(suspended.before(), suspended.at(), false));
            new Switchover(ctx, master).moveTo(target.address, "the master lacks memory");
          });
    }
  }

  /** The server that fits is then a master that an operator wants to replace, or that stops. */
  private boolean isHandover() {
    return master.node().isDrained() || master.failover().switchover().isPresent();
  }

  private Optional<DataNode> replicaThatFits() {
    MemoryUse own = memory(master.node());
    if (!ctx.mayLead()
        || master.isBusy()
        || master.pause.isActive(ctx.now)
        || !MemoryFit.isFull(own)
        || !master.hasMajority(peer -> master.names(peer, master.node()))) {
      return Optional.empty();
    }
    return Assessor.assess(ctx, master)
        .best()
        .filter(best -> isSettledReplica(best) && MemoryFit.hasMoreMemory(memory(best), own))
        .filter(best -> new Switchover(ctx, master).refusal(Optional.of(best.address)).isEmpty());
  }

  /** While the master is down, another leader may be promoting the node. */
  private boolean isSettledReplica(DataNode node) {
    return node != master.node()
        && node.isReplicaOfMaster()
        && node.info().isLinked()
        && master.node().isReachable();
  }

  /** Keys that expire or are deleted are no decision to accept the limit. */
  private static boolean hasGainedMemory(MemoryUse now, SuspendedPolicy suspended) {
    return now.limit() != suspended.before().limit() && !MemoryFit.isFull(now);
  }

  private static MemoryUse memory(DataNode node) {
    return node.data().stats().memory();
  }

  private static String details(MemoryUse memory) {
    return " used %s maxmemory %s maxmemory-policy %s"
        .formatted(memory.used(), memory.limit(), memory.policy());
  }
}
