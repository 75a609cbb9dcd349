package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.StockRemoval;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.List;
import java.util.Optional;

/**
 * Carries out an operator's removal of a replica. It leaves the replica set by the steps of {@link
 * ReplicaSetRecord}, and only then do the supervisors forget it.
 */
record ReplicaRemoval(EngineContext ctx, MonitoredMaster master) {

  private static final long ELECTION_MILLIS = 2 * Timings.UNATTENDED_SWITCH;

  void advance(StockRemoval pending) {
    StockRemoval request = updated(pending);
    Optional<String> obstacle = obstacle(request).or(() -> whyStillMember(request.address()));
    if (obstacle.isEmpty()) {
      new RemovalHandler(ctx, master).propagate(request.requestId(), request.removal());
      ctx.wakeAt(ctx.now);
    } else if (ctx.isDue(request.since() + waitMillis(request))) {
      new RemovalHandler(ctx, master).refuse(obstacle.get());
    } else {
      master.requests.stockRemoval = Optional.of(request);
      master.nodes().forEach(node -> node.pollInfo(RemovalHandler.POLL_MILLIS));
    }
  }

  /** An election and its steps get time of their own. */
  private long waitMillis(StockRemoval request) {
    return RemovalHandler.WAIT_MILLIS + (obstacle(request).isEmpty() ? ELECTION_MILLIS : 0);
  }

  /** Whether an operator has removed this server, or waits for it to leave. */
  boolean isLeaving(String name) {
    return new ReplicaSets(ctx, master).isRemoved(name)
        || master
            .requests
            .stockRemoval
            .filter(request -> request.address().toString().equals(name))
            .filter(request -> obstacle(request).isEmpty())
            .isPresent();
  }

  ServerSet withoutLeaving(ServerSet set) {
    return new ServerSet(
        set.members().stream().filter(name -> !isLeaving(name)).toList(), set.confirmations());
  }

  /**
   * If no election could change the set, the server is forgotten at once, because that may be what
   * allows one. A saved set keeps it until then.
   */
  private Optional<String> whyStillMember(Endpoint address) {
    ReplicaSets sets = new ReplicaSets(ctx, master);
    PeerReports peers = new PeerReports(master);
    boolean isMember =
        sets.own()
            .map(saved -> sets.here(saved.deciding()).contains(address.toString()))
            .orElse(true);
    boolean mayLeave =
        !peers.includePeerWithoutReplicaSet()
            && (peers.mayBeCertain() || !peers.areComplete())
            && withoutLeaving(sets.known()).canConfirm();
    return Optional.of(
            "NOQUORUM %s has not left the replica set, which needs a majority of the supervisors"
                    .formatted(address)
                + " and the quorum: start supervisors or lower the quorum, and repeat the command")
        .filter(any -> isMember && mayLeave);
  }

  /** Keeps the master's first position, since a busy replica never has the latest one. */
  private StockRemoval updated(StockRemoval request) {
    boolean isRead = isMasterWorking() && master.node().infoRequestedAt() >= request.since();
    return request.target().isEmpty() && isRead && !isConfirming(request)
        ? request.withTarget(master.node().data())
        : request;
  }

  /** The error for the operator; empty if the change of the set may begin. */
  private Optional<String> obstacle(StockRemoval request) {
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
