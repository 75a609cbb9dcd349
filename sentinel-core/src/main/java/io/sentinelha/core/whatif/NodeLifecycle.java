package io.sentinelha.core.whatif;

import static io.sentinelha.core.whatif.NodeAnswer.tryAgain;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.whatif.NodeAnswer.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides in which role a data node starts, whether it is usable, and how it stops. */
public record NodeLifecycle(Confirmations group, NodeAddress node) {

  /** After the master is marked as down, a failover gets this long before the master resumes. */
  private static final long FAILOVER_MILLIS = 25_000;

  /** A master that stops in any case switches over after this long, even if writes then stop. */
  private static final long SWITCHOVER_DEADLINE_MILLIS = 20_000;

  private static final NodeAnswer CHANGING = tryAgain("the master is being changed");

  /** Whether the node has seen another master in an epoch that this supervisor does not know. */
  public Optional<NodeAnswer> outdated(long lastEpoch, NodeAddress lastMaster) {
    return Optional.of(NodeAnswer.of(Kind.OUTDATED))
        .filter(any -> lastEpoch > master().configEpoch().value())
        .filter(any -> !lastMaster.matches(master().address()));
  }

  /**
   * The role of a node that is about to start. A master's files may lack writes, and its replicas
   * would copy them at once, so it resumes only if no replica can take over with more.
   */
  public NodeAnswer start(boolean isEmpty, long waitedMillis) {
    if (master().isFailingOver()) {
      return CHANGING;
    }
    if (!node.matches(master().address())) {
      return NodeAnswer.of(Kind.REPLICA);
    }
    List<NodeView> candidates =
        master().replicas().stream()
            .filter(replica -> replica.priority() > 0 && !node.matches(replica.address()))
            .toList();
    if (isEmpty) {
      return startEmpty(candidates);
    }
    boolean mayFailOver =
        group.promotable().findAny().isPresent()
            || candidates.stream().anyMatch(replica -> replica.infoAt() < 0 && !replica.isDown());
    boolean isOverdue = waitedMillis >= master().settings().downAfterMillis() + FAILOVER_MILLIS;
    return mayFailOver && !isPaused() && !isOverdue
        ? tryAgain("this node was the master; a replica takes over, since it may have later writes")
        : NodeAnswer.of(Kind.MASTER);
  }

  private NodeAnswer startEmpty(List<NodeView> candidates) {
    boolean areRunning = candidates.stream().allMatch(r -> group.answers(r) && !r.isLoading());
    if (areRunning && candidates.stream().allMatch(r -> r.keys().orElse(1) == 0)) {
      return NodeAnswer.of(Kind.MASTER);
    }
    String why = "this node was the master and has no data, so a replica must take over. ";
    if (isPaused()) {
      return tryAgain(why + "Failovers are paused: run 'sentinel resume'");
    }
    // Only the node knows that it has no data. The supervisors would wait for its return.
    if (areRunning && master().node().isDown() && group.promotable().findAny().isEmpty()) {
      return NodeAnswer.of(Kind.FAILOVER);
    }
    String missing =
        candidates.stream()
            .filter(replica -> !group.answers(replica))
            .map(replica -> replica.address().toString())
            .collect(Collectors.joining(" and "));
    return tryAgain(
        why
            + (missing.isEmpty()
                ? "See 'sentinel status'"
                : "Start %s; only for one whose data is gone for good, run 'sentinel remove-replica'"
                    .formatted(missing)));
  }

  /** The role of a running node, once this supervisor and the master can rely on this process. */
  public NodeAnswer ready(String runId) {
    Optional<NodeView> known = node.in(master()).filter(n -> n.runId().equals(runId));
    if (known.filter(group::answers).isEmpty()) {
      return tryAgain("the supervisor does not reach this process");
    }
    NodeView self = known.get();
    if (self.isPrimary()) {
      return self.reportedRole() == Role.PRIMARY && !self.isLoading()
          ? NodeAnswer.of(Kind.MASTER)
          : tryAgain("this master is loading its data, or runs as a replica");
    }
    if (master().node().isDown()) {
      return tryAgain("the master is down");
    }
    return group
        .obstacle(self)
        .map(why -> tryAgain("this replica " + why))
        .orElse(NodeAnswer.of(Kind.REPLICA));
  }

  /** The next step of a node that is about to stop, given its {@link StopVerdict}. */
  public NodeAnswer stop(StopVerdict verdict, long waitedMillis) {
    if (master().isFailingOver()) {
      return CHANGING;
    }
    Optional<NodeView> self = node.in(master()).filter(known -> !known.isDown());
    if (self.isEmpty()) {
      return NodeAnswer.of(Kind.STOP);
    }
    // In a group that is too small, no wait would help.
    boolean mayProceed =
        !verdict.isNo() || master().replicas().size() <= group.needed(master().node());
    if (!self.get().isPrimary()) {
      return mayProceed ? NodeAnswer.of(Kind.STOP) : tryAgain(verdict.reason());
    }
    if (self.get().reportedRole() != Role.PRIMARY || !group.answers(self.get())) {
      return tryAgain(verdict.isNo() ? verdict.reason() : CHANGING.reason());
    }
    if (isPaused()
        || master().replicas().stream().noneMatch(r -> r.priority() > 0 && !r.isDown())) {
      return NodeAnswer.of(Kind.STOP);
    }
    // Only the time as the master counts, or two stopping nodes would pass the role back and forth.
    long asMaster = Math.min(waitedMillis, group.now() - self.get().reportedRoleSince());
    return mayProceed || asMaster >= SWITCHOVER_DEADLINE_MILLIS
        ? NodeAnswer.of(Kind.SWITCHOVER)
        : tryAgain(verdict.reason());
  }

  /** The node's address, if it is known and its zone differs from this one. */
  public Optional<Endpoint> ifNotIn(String zone) {
    return node.in(master()).map(NodeView::address).filter(at -> !master().zoneOf(at).equals(zone));
  }

  private boolean isPaused() {
    return master().restraint().filter(r -> r.reason().startsWith(Restraint.PAUSED)).isPresent();
  }

  private PrimaryView master() {
    return group.master();
  }
}
