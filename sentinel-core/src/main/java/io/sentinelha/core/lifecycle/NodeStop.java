package io.sentinelha.core.lifecycle;

import static io.sentinelha.core.lifecycle.NodeAnswer.tryAgain;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.core.lifecycle.NodeAnswer.Kind;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.core.whatif.StopVerdict.Cause;
import io.sentinelha.core.whatif.Successors;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides the next step of a data node that is about to stop. The server saves only after that, and
 * its power may be about to go. So it waits only for a node that is on its way back, and only while
 * another node stays to take the writes.
 *
 * @param self the node that asks
 * @param requests the earlier questions of the group's nodes
 */
public record NodeStop(Confirmations group, NodeView self, StopRequests requests) {

  /** A master that stops in any case switches over after this long, even if writes then stop. */
  private static final long SWITCHOVER_DEADLINE_MILLIS = 20_000;

  private static final NodeAnswer STOP = NodeAnswer.of(Kind.STOP);

  public NodeAnswer answer(StopVerdict verdict, long waitedMillis) {
    if (self.isDown()) {
      return STOP;
    }
    if (master().isFailingOver()) {
      return NodeAnswer.CHANGING;
    }
    return self.isPrimary() ? ofMaster(verdict, waitedMillis) : ofReplica(verdict);
  }

  /** The requests once the node has got this answer. */
  public StopRequests requestsAfter(NodeAnswer answer) {
    return requests.with(self, answer.kind() == Kind.STOP, group.now());
  }

  private NodeAnswer ofReplica(StopVerdict verdict) {
    if (group.answers(self) && Confirmations.isRewriting(self)) {
      return tryAgain(StopVerdict.REWRITING);
    }
    NodeView writer = master().node();
    boolean isGroupStopping = !isRunning(writer) || (isLeaving(writer) && successors().isEmpty());
    if (isGroupStopping) {
      return STOP;
    }
    if (verdict.cause() == Cause.UNSETTLED) {
      return tryAgain(verdict.reason());
    }
    return canRecover(writer) ? obstacle(verdict, writer).orElse(STOP) : STOP;
  }

  private NodeAnswer ofMaster(StopVerdict verdict, long waitedMillis) {
    if (self.reportedRole() != Role.PRIMARY || !group.answers(self)) {
      return verdict.isNo() ? tryAgain(verdict.reason()) : NodeAnswer.CHANGING;
    }
    // A restore by files depends on a paused master keeping its role.
    if (group.isPaused() || successors().isEmpty() || verdict.cause() == Cause.TOO_FEW_VOTES) {
      return STOP;
    }
    NodeView next = successors().get(0);
    // Only the time as the master counts, or two stopping nodes would pass the role back and forth.
    long asMaster = Math.min(waitedMillis, group.now() - self.reportedRoleSince());
    boolean canImprove = group.obstacle(next).isPresent() || canRecover(next);
    Optional<NodeAnswer> wait = obstacle(verdict, next);
    if (wait.isPresent() && canImprove && asMaster < SWITCHOVER_DEADLINE_MILLIS) {
      return wait.get();
    }
    return NodeAnswer.of(Kind.SWITCHOVER);
  }

  /**
   * The target of the master's switchover; empty if any will do. It waives the checks, because the
   * master stops in any case, and a refusal would cause a failover that loses writes.
   */
  public Optional<Endpoint> switchoverTarget() {
    TargetRequest request = TargetRequest.avoiding(leavingReplicas(), Waiver.ALL_CHECKS);
    return SwitchoverPlan.of(request, new Successors(group).facts()).target();
  }

  /** Why the writer would refuse writes without this node, and those that may already stop. */
  private Optional<NodeAnswer> obstacle(StopVerdict verdict, NodeView writer) {
    if (verdict.isNo()) {
      return Optional.of(tryAgain(verdict.reason()));
    }
    Predicate<Endpoint> isLost =
        address ->
            address.equals(self.address())
                || master().replicas().stream()
                    .anyMatch(
                        r -> r.address().equals(address) && requests.isAllowed(r, group.now()));
    return group
        .shortfall(writer, isLost)
        .map(why -> tryAgain("another node is stopping, and " + why));
  }

  /** Whether enough other replicas run, or are restarting, to confirm the writer's writes. */
  private boolean canRecover(NodeView writer) {
    long expected =
        master().replicas().stream()
            .filter(r -> !r.equals(self) && !r.equals(writer))
            .filter(r -> isRunning(r) || isRestarting(r))
            .count();
    return expected >= group.needed(writer);
  }

  /**
   * If the supervisor on a node's machine has stopped too, that machine is shutting down or off.
   */
  private boolean isRestarting(NodeView node) {
    return requests.mayBeRestarting(node, group.now())
        && master().peers().stream()
            .filter(peer -> peer.address().host().equals(node.address().host()))
            .allMatch(peer -> peer.link().connected() && !peer.isDown());
  }

  /** The replicas that stay and may become the master, the best first. */
  private List<NodeView> successors() {
    Set<Endpoint> leaving = leavingReplicas();
    return new Successors(group).ranked(r -> r.isAvailable() && !leaving.contains(r.address()));
  }

  private Set<Endpoint> leavingReplicas() {
    return master().replicas().stream()
        .filter(this::isLeaving)
        .map(NodeView::address)
        .collect(Collectors.toSet());
  }

  private boolean isRunning(NodeView node) {
    return !node.isDown() && !node.link().isLost(group.now());
  }

  private boolean isLeaving(NodeView node) {
    return node.equals(self) || requests.isLeaving(node, group.now());
  }

  private PrimaryView master() {
    return group.master();
  }
}
