package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The one place that makes a node a replica, which it does only if the {@link EraseGate} allows it.
 *
 * <p>The callers decide when a correction is due. They skip a node that an operator has detached
 * during a pause ({@link MonitoredMaster#isDetached}), and {@link RoleReconciler} also waits for a
 * healthy master and a stable node.
 */
public record RoleCommands(EngineContext ctx, MonitoredMaster master) {

  /** Why a node must not be made a replica of another; empty if it may. */
  public Optional<LeftAlone> whyLeftAlone(DataNode node, DataNode target) {
    return verdict(node, target) instanceof EraseGate.Refusal refusal && !follows(node, target)
        ? Optional.of(refusal.reason())
        : Optional.empty();
  }

  /** Whether a node may be made a replica of another now. Its next replies end any wait. */
  public boolean maySync(DataNode node, DataNode target) {
    if (master.protocol().delaysSync(node, target)
        || master.replicas().stream().anyMatch(r -> isExposed(r, target) && follows(r, node))) {
      return false;
    }
    return follows(node, target)
        || (verdict(node, target) instanceof EraseGate.Permit permit
            && (permit != EraseGate.Permit.LAST_WRITES
                || new CopyQueries(ctx, master).isRecordReliable()));
  }

  /**
   * Takes a spared replica off the node that it follows, whose next restart or sync would erase it.
   * Without a master, it keeps its data until an operator decides.
   */
  void detachIfExposed(DataNode node) {
    if (isExposed(node, master.current())
        && node.link.canSend(1)
        && node.roleRetry.isDue(ctx.now)) {
      detach(node);
    }
  }

  /** Leaves a node without a role: it keeps its data, takes no writes, and copies no server. */
  void detach(DataNode node) {
    node.task.replicaOfTarget = Optional.empty();
    node.send(new LinkRequest.ChangeRole(Optional.of(NodeSnapshot.NO_MASTER), Guard.OFF, true));
    node.requestInfo();
    node.roleRetry.sent(ctx.now);
    master.events.publish(EventName.FENCE, node);
  }

  /** Gives the master the role that {@link #detach} has taken. */
  void reinstate(DataNode node) {
    node.send(new LinkRequest.ChangeRole(Optional.empty(), master.guardFor(node), true));
    node.requestInfo();
    node.roleRetry.sent(ctx.now);
    master.events.publish(EventName.RESTORE_MASTER, node);
  }

  private boolean isExposed(DataNode node, DataNode target) {
    return new GroupCopies(master).stateOf(node) == CopyState.SPARED
        && node != target
        && node.isReachable()
        && !master.protocol().onlyLeaderAssignsRoles()
        && master.topology.upstream(node).isPresent()
        && whyLeftAlone(node, target).equals(Optional.of(LeftAlone.ONLY_COPY));
  }

  private EraseGate.Verdict verdict(DataNode node, DataNode target) {
    return EraseGate.judge(new EraseFacts(ctx, master).of(node, target));
  }

  /** Such a node copies that master anyway, so the command erases nothing more. */
  private static boolean follows(DataNode node, DataNode target) {
    return node.info().isReplica() && node.info().replicatesFrom(target.address);
  }

  /**
   * Sends REPLICAOF unless the node is left alone or the protocol forbids it for now, and returns
   * whether it did.
   */
  public boolean replicaOf(DataNode node, DataNode target) {
    return replicaOf(node, target, UnaryOperator.identity());
  }

  /** The same, and the node copies all its data again. */
  public boolean resync(DataNode node, DataNode target) {
    return replicaOf(node, target, LinkRequest.ChangeRole::withFullSync);
  }

  private boolean replicaOf(
      DataNode node, DataNode target, UnaryOperator<LinkRequest.ChangeRole> variant) {
    boolean isSent = master.protocol().mayAttach(node) && send(node, target, false, variant);
    node.task.replicaOfTarget = isSent ? Optional.of(target.address) : Optional.empty();
    return isSent;
  }

  /** Publishes that a node was made a replica. */
  public void announce(DataNode node, EventName event) {
    master.events.publish(event, node);
    if (node.data().hasKeys()
        && !node.info().isReplica()
        && !node.data().sharesIdWith(master.node().data())) {
      // No position shows what it had, as after a start from an append-only file.
      master.events.publish(
          EventName.SLAVE_DATA_DISCARDED, node, " keys " + node.data().keys().orElse(0));
    }
  }

  /** Repeats the last REPLICAOF without the transaction, which one forbidden command may abort. */
  void repeatPlain(DataNode node) {
    master.nodes().stream()
        .filter(target -> node.task.replicaOfTarget.equals(Optional.of(target.address)))
        .forEach(target -> send(node, target, true, UnaryOperator.identity()));
  }

  private boolean send(
      DataNode node,
      DataNode target,
      boolean withoutTransaction,
      UnaryOperator<LinkRequest.ChangeRole> variant) {
    boolean isItself =
        ctx.names.placeOf(target.address).equals(ctx.names.placeOf(node.address))
            || target.isAliasOf(node);
    if (isItself || !maySync(node, target)) {
      return false;
    }
    OptionalLong epoch = master.protocol().epochToFollow(target);
    node.send(
        variant.apply(
            new LinkRequest.ChangeRole(
                Optional.of(ctx.announced(target.address)),
                Guard.OFF,
                withoutTransaction,
                epoch,
                abortsFailover(node))));
    epoch.ifPresent(value -> resume(node, target, value));
    if (node.role.reported == Role.PRIMARY) {
      node.requestInfo(); // Read its last offset before the sync replaces it.
    } else {
      node.scheduleInfo();
    }
    return true;
  }

  /** Whether a role change must begin with FAILOVER ABORT, which is then announced. */
  public boolean abortsFailover(DataNode node) {
    if (node.info().replication().isFailingOver()) {
      master.events.publish(EventName.ABORT_PENDING_FAILOVER, node);
    }
    return node.info().replication().isFailingOver();
  }

  /**
   * Makes a bundled replica that already has this master connect now; REPLICAOF would do nothing.
   */
  public void resume(DataNode node, DataNode target, long epoch) {
    if (node.role.reported == Role.REPLICA
        && node.info().replicatesFrom(target.address)
        && node.link.canSend(1)) {
      node.send(new LinkRequest.FenceReplica(epoch, false));
      node.scheduleInfo();
    }
  }

  /**
   * Sends the promotion command, followed by INFO to confirm it. In a standby, that attaches the
   * node to the link; without a link, nothing is promoted.
   */
  public void promote(DataNode chosen, boolean withoutTransaction) {
    Optional<Endpoint> link =
        master.mode.followsSource() ? master.settings().standbyLink() : Optional.empty();
    if (master.mode.followsSource() && link.isEmpty()) {
      return;
    }
    Optional<LinkRequest.Lead> lead =
        master.failover() instanceof AwaitingPromotion a ? a.lead() : Optional.empty();
    // A master that only starts a new term keeps its clients.
    if (lead.isEmpty() || chosen != master.node() || chosen.role.reported != Role.PRIMARY) {
      OptionalLong epoch = lead.stream().mapToLong(l -> l.view().term().epoch()).findAny();
      master.observer.promotionSent(chosen);
      LinkRequest.ChangeRole change =
          new LinkRequest.ChangeRole(
              link,
              master.guardFor(chosen),
              withoutTransaction,
              epoch,
              abortsFailover(chosen),
              new PreparedTarget(ctx, master).isTarget(chosen));
      chosen.send(new EvictionSuspension(ctx, master).protect(chosen, change));
    }
    lead.ifPresent(request -> chosen.send(request));
    chosen.requestInfo();
  }
}
