package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.StockRemoval;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a replica may leave a lossless group of Redis or Valkey servers. It then no longer
 * counts in a failover, so every write that it confirmed must first be on k other replicas.
 */
record ReplicaRemoval(MonitoredMaster master) {

  /** Keeps the master's first position, since a busy replica never has the latest one. */
  StockRemoval updated(StockRemoval request) {
    boolean isRead = isMasterWorking() && master.node().infoRequestedAt() >= request.since();
    return request.target().isEmpty() && isRead && !isConfirming(request)
        ? request.withTarget(master.node().data())
        : request;
  }

  /** The error for the operator; empty if the replica may leave now. */
  Optional<String> obstacle(StockRemoval request) {
    if (isMasterWorking() && isConfirming(request)) {
      return Optional.of(
          "ERR Replica " + request.address() + " still confirms writes: stop it first");
    }
    if (!isMasterWorking() || request.target().isEmpty()) {
      return Optional.of(RemovalHandler.NOT_LEADING);
    }
    NodeData target = request.target().get();
    List<DataNode> others =
        master.replicas().stream().filter(r -> !r.address.equals(request.address())).toList();
    long copies =
        others.stream()
            .filter(r -> r.data().progressIn(target).orElse(0) >= target.offset())
            .count();
    return copies >= Math.min(others.size(), master.settings().enforcedGuard().syncReplicas())
        ? Optional.empty()
        : Optional.of(
            "NOREPLICAS Too few other replicas have every acknowledged write: start or add one,"
                + " and repeat the command when it has caught up");
  }

  private boolean isMasterWorking() {
    DataNode node = master.node();
    return node.isReachable() && node.countsAsMaster() && !node.info().isLoading();
  }

  /** The master lists a dead machine until repl-timeout, so its list alone does not tell. */
  private boolean isConfirming(StockRemoval request) {
    return master.node().info().attached().contains(request.address())
        && master.replica(request.address()).filter(DataNode::isReachable).isPresent();
  }
}
