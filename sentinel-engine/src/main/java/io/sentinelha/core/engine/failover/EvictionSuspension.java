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
 * first, so that it keeps the data and refuses writes instead.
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

  /** The server that fits is then a master that an operator wants to replace, or that stops. */
  private boolean isHandover() {
    return master.node().isDrained() || master.failover().switchover().isPresent();
  }

  static MemoryUse memory(DataNode node) {
    return node.data().stats().memory();
  }

  static String details(MemoryUse memory) {
    return " used %s maxmemory %s maxmemory-policy %s"
        .formatted(memory.used(), memory.limit(), memory.policy());
  }
}
