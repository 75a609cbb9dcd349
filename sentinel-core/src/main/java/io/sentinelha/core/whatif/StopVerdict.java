package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a server could stop now without stopping writes.
 *
 * @param reason why not; empty for {@link Answer#YES}
 */
public record StopVerdict(Answer answer, Cause cause, String reason) {

  /**
   * After a full sync, Redis ignores SIGTERM until then, and a bundled server would lack its data.
   */
  public static final String REWRITING = "it is rewriting its append-only file";

  private static final StopVerdict YES = new StopVerdict(Answer.YES, Cause.NONE, "");

  public enum Answer {
    YES,
    /** A replica could take over, but this master does not ask for that when it stops. */
    AFTER_SWITCHOVER,
    NO;

    /** The value in replies and JSON. */
    public String wireName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** What is behind the answer {@link Answer#NO}. */
  public enum Cause {
    NONE,
    /** The master is being changed, or takes no writes. */
    UNSETTLED,
    TOO_FEW_VOTES,
    /** A node that is needed is down or behind. */
    NODE_NOT_READY,
    /** Writes need every replica, so no wait would help. */
    NO_SPARE_REPLICA
  }

  /** The verdict for one node of the group. */
  public static StopVerdict of(SupervisorView view, Confirmations group, NodeView node) {
    return unsettled(group)
        .map(why -> no(Cause.UNSETTLED, why))
        .orElseGet(() ->
            node.address().equals(group.master().address())
                ? ofMaster(view, group)
                : ofReplica(group, node));
  }

  /**
   * The verdict for the next step of a rolling restart, whichever server that is. It also requires
   * that the last one is back: every replica confirms writes, and every supervisor votes.
   */
  public static StopVerdict ofAnyServer(SupervisorView view, Confirmations group) {
    PrimaryView master = group.master();
    Stream<String> replicas =
        master.replicas().stream()
            .flatMap(
                r -> group.obstacle(r).map(why -> "replica " + r.address() + " " + why).stream());
    Stream<String> peers =
        master.peers().stream()
            .filter(peer -> peer.isDown() || !peer.link().connected() || !peer.votes())
            .map(peer -> "supervisor " + peer.address() + " is down or cannot vote");
    Stream<String> stops =
        master
            .nodes()
            .flatMap(node ->
                Stream.of(of(view, group, node))
                    .filter(StopVerdict::isNo)
                    .map(verdict -> node.address() + " cannot stop: " + verdict.reason));
    return Stream.of(unsettled(group).stream(), replicas, peers, stops)
        .flatMap(reasons -> reasons)
        .findFirst()
        .map(why -> no(Cause.NODE_NOT_READY, why))
        .orElse(YES);
  }

  private static Optional<String> unsettled(Confirmations group) {
    NodeView node = group.master().node();
    if (group.master().isFailingOver()) {
      return Optional.of("the master is being changed");
    }
    if (!group.answers(node)) {
      return Optional.of("the master " + node.address() + " does not answer");
    }
    return node.reportedRole() != Role.PRIMARY
            || node.info().isLoading()
            || Confirmations.awaitsTerm(node)
        ? Optional.of("the master " + node.address() + " takes no writes now")
        : Optional.empty();
  }

  private static StopVerdict ofReplica(Confirmations group, NodeView replica) {
    NodeView writer = group.master().node();
    Optional<String> shortfall = group.shortfall(writer, replica.address()::equals);
    if (shortfall.isPresent()) {
      return no(causeOfShortfall(group, writer), "without it, " + shortfall.get());
    }
    return group.answers(replica) && Confirmations.isRewriting(replica)
        ? no(Cause.NODE_NOT_READY, REWRITING)
        : YES;
  }

  private static StopVerdict ofMaster(SupervisorView view, Confirmations group) {
    PrimaryView master = group.master();
    Optional<NodeView> successor = group.successor();
    if (successor.isEmpty()) {
      return no(
          Cause.NODE_NOT_READY, "no replica could take over" + group.listed(master.replicas()));
    }
    QuorumCheck votes = Responsiveness.votes(view, master, group.now());
    if (!votes.majority() || !votes.quorum()) {
      return no(Cause.TOO_FEW_VOTES, "too few supervisors could vote for a switchover");
    }
    Optional<String> shortfall = group.shortfall(successor.get(), master.address()::equals);
    if (shortfall.isPresent()) {
      return no(causeOfShortfall(group, successor.get()), "as the next master, " + shortfall.get());
    }
    return master.node().info().handover().isEnabled() && !group.isPaused()
        ? YES
        : new StopVerdict(
            Answer.AFTER_SWITCHOVER, Cause.NONE, "it is the master, and needs a switchover first");
  }

  private static Cause causeOfShortfall(Confirmations group, NodeView writer) {
    return group.master().replicas().size() <= group.needed(writer)
        ? Cause.NO_SPARE_REPLICA
        : Cause.NODE_NOT_READY;
  }

  private static StopVerdict no(Cause cause, String reason) {
    return new StopVerdict(Answer.NO, cause, reason);
  }

  public boolean isNo() {
    return answer == Answer.NO;
  }

  /** As in the reply to SENTINEL CAN-STOP. */
  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("verdict", answer.wireName());
    fields.put("reason", reason);
    fields.put("spare-replica", cause == Cause.NO_SPARE_REPLICA ? "0" : "1");
    return fields;
  }
}
