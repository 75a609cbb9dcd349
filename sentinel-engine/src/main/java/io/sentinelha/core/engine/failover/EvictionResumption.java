package io.sentinelha.core.engine.failover;

import static io.sentinelha.core.engine.failover.EvictionSuspension.details;
import static io.sentinelha.core.engine.failover.EvictionSuspension.memory;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SuspendedPolicy;
import java.util.Optional;

/**
 * Ends an {@link EvictionSuspension}. As soon as a replica with enough memory has caught up, the
 * leader switches over to that, once.
 *
 * <p>The node gets its policy back when that evicts nothing: it is a replica again, or its limit
 * was raised. Only the leader knows that policy, and does not save it. If the leader restarts, the
 * node keeps {@code noeviction}, which loses nothing, and which status reports as a difference.
 */
public record EvictionResumption(EngineContext ctx, MonitoredMaster master) {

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
}
