package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.DemotedMaster;
import io.sentinelha.core.engine.failover.PreparedTarget;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.ServerFence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stops servers from confirming the old master's writes before one of them is chosen. They have no
 * command for that, so each is given a master that cannot exist. It keeps its data, replication ID
 * and offset, and every supervisor can see the fence in its INFO.
 */
record Fences(EngineContext ctx, MonitoredMaster master) {

  /** The servers that could be fenced now, the master first. */
  List<DataNode> answering() {
    return master.nodes().stream()
        .filter(n ->
            n.link.isOpen() && n.info().receivedAt() != EngineTime.NEVER && !n.info().isLoading())
        .filter(n ->
            n == master.node()
                ? master.answers() && !new DemotedMaster(ctx, master).replicatesFromOutside()
                : !n.isDown() && !master.topology.isUnrelated(n))
        .toList();
  }

  List<DataNode> answeringReplicas() {
    return answering().stream().filter(n -> n != master.node()).toList();
  }

  /** The servers whose INFO is final. */
  List<DataNode> confirmed() {
    return answering().stream()
        .filter(n ->
            needsFence(n)
                ? n.fence.step() == ServerFence.Step.CONFIRMED
                : n.info().receivedAt() >= master.failover().since())
        .toList();
  }

  boolean isAwaited(DataNode node) {
    return node.fence.step() != ServerFence.Step.LOST && !confirmed().contains(node);
  }

  boolean isUnfenced(DataNode node) {
    return needsFence(node) && !node.isFenced();
  }

  /** REPLICAOF would end a bundled replica's refusal, which protects its data. */
  private boolean needsFence(DataNode node) {
    return node == master.node()
        || !(node.info().masterLostWrites() || node.info().upstream().link().refusesEmptyMaster());
  }

  /**
   * Fences a server once in each attempt. That is needed even if it has no role: the command closes
   * the connections on which an earlier leader's REPLICAOF could still arrive.
   */
  void fence(DataNode node) {
    if (!needsFence(node) || node.fence.step() != ServerFence.Step.NONE || !node.link.canSend(1)) {
      return;
    }
    node.task.replicaOfTarget = Optional.empty(); // A refusal must not repeat an earlier REPLICAOF.
    FileSettingsQuery.send(node, ctx.now);
    boolean abortsFailover = new RoleCommands(ctx, master).abortsFailover(node);
    node.send(
        new LinkRequest.ChangeRole(
            Optional.of(NodeSnapshot.NO_MASTER),
            Guard.OFF,
            true,
            OptionalLong.empty(),
            abortsFailover,
            new PreparedTarget(ctx, master).isTarget(node)));
    node.fence.sent();
    restoreGuard(node);
    if (!node.isFenced()) {
      master.events.publish(EventName.SLAVE_DETACHED, node);
    }
  }

  /**
   * The former source of a copy gets the usual guard back, which its configuration file would keep
   * otherwise.
   */
  private void restoreGuard(DataNode node) {
    if (node != master.node() && !node.info().isReplica()) {
      node.send(new LinkRequest.SetGuard(master.guardFor(node)));
    }
  }
}
