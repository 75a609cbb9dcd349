package io.sentinelha.core.lifecycle;

import static io.sentinelha.core.lifecycle.NodeAnswer.tryAgain;
import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.lifecycle.NodeAnswer.Kind;
import io.sentinelha.core.whatif.Confirmations;
import java.util.List;
import java.util.Optional;

/**
 * Decides in which role a data node starts. Replicas copy a master as soon as it runs, so a master
 * resumes only if no replica can take over with more data.
 *
 * @param savedMaster the master that the node's configuration file names
 * @param waitedMillis for how long the node has been asking
 */
public record NodeStart(
    Confirmations group,
    NodeAddress node,
    NodeFiles files,
    Optional<Endpoint> savedMaster,
    long waitedMillis) {

  /** After the master is marked as down, a failover gets this long before the master resumes. */
  private static final long FAILOVER_MILLIS = 25_000;

  public NodeAnswer answer() {
    return answer(/* hasLatestData= */ false);
  }

  /** The answer for a node of which a {@code RollCall} may have shown that none has later data. */
  public NodeAnswer answer(boolean hasLatestData) {
    if (startsWithoutRole()) {
      return NodeAnswer.of(Kind.UNASSIGNED);
    }
    if (master().isFailingOver()) {
      return NodeAnswer.CHANGING;
    }
    if (!node.matches(master().address())) {
      return NodeAnswer.of(mayBeBetterCopy() ? Kind.UNASSIGNED : Kind.REPLICA);
    }
    if (hasLatestData) {
      return resume();
    }
    NodeAnswer answer = files.kind() == NodeFiles.Kind.NONE ? withoutFiles() : withFiles();
    return answer.kind() == Kind.MASTER ? resume() : answer;
  }

  /** A new node needs a role, because the supervisors discover replicas through the master. */
  private boolean startsWithoutRole() {
    return master().settings().isLossless()
        && master().rememberedView().isEmpty()
        && master().nodes().allMatch(n -> n.info().report().isEmpty())
        && !master().replicas().isEmpty()
        && node.in(master()).isPresent();
  }

  /** A start as a replica would erase the files, although the supervisors may not do that. */
  private boolean mayBeBetterCopy() {
    return files.kind() != NodeFiles.Kind.NONE
        && node.in(master())
            .map(known -> master().leftAlone().get(known.address()))
            .filter(why -> why == LeftAlone.ONLY_COPY || why == LeftAlone.IN_MONITOR_LINE)
            .isPresent();
  }

  /** Only a primary's master may take writes, even until the supervisors first reach it. */
  private NodeAnswer resume() {
    if (!master().standby().isStandby() && !isForgottenHead()) {
      return NodeAnswer.of(group.isStopped() ? Kind.STOPPED_MASTER : Kind.MASTER);
    }
    return master().settings().standbyLink().isPresent()
        ? NodeAnswer.of(Kind.HEAD)
        : tryAgain("this node is the head of a standby, which needs the setting standby-link");
  }

  /** Supervisors that have lost their state recognize a standby only by its head. */
  private boolean isForgottenHead() {
    return master().standby().record().chosen().since() == 0
        && savedMaster.isPresent()
        && savedMaster.equals(master().settings().standbyLink());
  }

  private NodeAnswer withFiles() {
    if (!group.isPaused() && mayFailOver() && !isOverdue()) {
      return tryAgain(
          "this node was the master; a replica takes over, since it may have later writes");
    }
    if (files.kind() == NodeFiles.Kind.SNAPSHOT && !absent().isEmpty() && mayAwaitReplicas()) {
      return tryAgain(
          "this node was the master and did not stop cleanly; %s may have later writes"
              .formatted(listed(absent())));
    }
    List<NodeView> ahead = candidates().stream().filter(this::isAhead).toList();
    if (ahead.isEmpty()) {
      return NodeAnswer.of(Kind.MASTER);
    }
    // It must run, because an operator who has restored these files can only keep a running node.
    if (group.isPaused()) {
      return NodeAnswer.of(Kind.UNASSIGNED);
    }
    // Only the node knows what its files lack. The supervisors would wait for its return.
    return master().node().isDown()
        ? NodeAnswer.of(Kind.FAILOVER)
        : tryAgain(
            "this node was the master, and its snapshot may lack writes of %s; a replica takes over"
                .formatted(listed(ahead)));
  }

  private NodeAnswer withoutFiles() {
    boolean areRunning = absent().isEmpty();
    if (areRunning && candidates().stream().allMatch(r -> r.info().keys().orElse(1) == 0)) {
      return NodeAnswer.of(Kind.MASTER);
    }
    String why = "this node was the master and has no data, so a replica must take over. ";
    if (group.isPaused()) {
      return tryAgain(why + "Failovers are paused: run 'sentinel resume'");
    }
    if (areRunning && master().node().isDown() && group.promotable().findAny().isEmpty()) {
      return NodeAnswer.of(Kind.FAILOVER);
    }
    List<NodeView> missing = absent().stream().filter(r -> !group.answers(r)).toList();
    return tryAgain(
        why
            + (missing.isEmpty()
                ? "See 'sentinel status'"
                : "Start %s; only for one whose data is gone for good, run 'sentinel remove-replica'"
                    .formatted(listed(missing))));
  }

  /** Whether the supervisors will replace the master without being asked, or cannot tell yet. */
  private boolean mayFailOver() {
    return group.promotable().findAny().isPresent()
        || candidates().stream()
            .anyMatch(replica -> replica.info().receivedAt() < 0 && !replica.isDown());
  }

  private boolean isOverdue() {
    return waitedMillis >= master().settings().downAfterMillis() + FAILOVER_MILLIS;
  }

  /**
   * Once a replica is ready, the supervisors promote it after max-failover-delay, even if it has
   * less than this node. Until then, replicas that are loading may take as long as they need.
   */
  private boolean mayAwaitReplicas() {
    if (candidates().stream().anyMatch(this::isReady)) {
      return !isOverdue() && waitedMillis < master().settings().maxFailoverDelayMillis() / 2;
    }
    return !isOverdue() || candidates().stream().anyMatch(group::answers);
  }

  private boolean isAhead(NodeView replica) {
    return isReady(replica) && files.areBehind(replica, master().node());
  }

  private boolean isReady(NodeView replica) {
    return group.answers(replica) && !replica.info().isLoading();
  }

  /** The candidates whose data is not known yet. */
  private List<NodeView> absent() {
    return candidates().stream().filter(replica -> !isReady(replica)).toList();
  }

  private List<NodeView> candidates() {
    return master().replicas().stream()
        .filter(replica -> replica.info().priority() > 0 && !node.matches(replica.address()))
        .toList();
  }

  private static String listed(List<NodeView> nodes) {
    return nodes.stream().map(replica -> replica.address().toString()).collect(joining(" and "));
  }

  private PrimaryView master() {
    return group.master();
  }
}
