package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.PromotedData;
import io.sentinelha.core.engine.PromotionRisk;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.ModeState;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ranks the copies on a standby's nodes. While the link is down, no replica can sync from the head,
 * so they keep what they have. A promotion ends that, and erases all copies but one.
 */
public record CopyRanking(EngineContext ctx, MonitoredMaster master) {

  /** What shows that a node has everything that the standby has received, the weakest first. */
  private enum Proof {
    NONE,
    /** It had everything before it restarted, and its key count does not contradict that. */
    EARLIER_PROCESS,
    OFFSET
  }

  /** The replica to promote in place of the head, if one is known to have more. */
  Optional<DataNode> replicaWithMoreData() {
    DataNode best = master.node();
    for (DataNode replica : separateCopies()) {
      boolean mayLead =
          replica.info().priority() > 0 && (replica.feed.isPresent() || replica.info().isReplica());
      if (mayLead && isReadable(replica) && order(best, replica).isLess()) {
        best = replica;
      }
    }
    return Optional.of(best).filter(node -> node != master.node());
  }

  /** A replica whose link is up may only seem ahead, because its INFO is newer. */
  private List<DataNode> separateCopies() {
    return master.replicas().stream()
        .filter(r -> !master.topology.isUnrelated(r))
        .filter(
            r -> !isReadable(r) || !r.feed.map(StandbyView.Feed::isUp).orElse(r.info().isLinked()))
        .toList();
  }

  private static boolean isReadable(DataNode node) {
    return node.isReachable() && !node.info().isLoading() && node.data().keys().isPresent();
  }

  /** Key counts alone rank nothing, because the later writes may have been deletions. */
  private DataOrder order(DataNode node, DataNode other) {
    DataOrder byOffsets = DataOrder.of(node.data(), other.data());
    if (byOffsets != DataOrder.UNKNOWN && byOffsets != DataOrder.DIVERGED) {
      return byOffsets;
    }
    int byProof = proof(node, other).compareTo(proof(other, node));
    return byProof == 0 ? DataOrder.UNKNOWN : byProof > 0 ? DataOrder.AHEAD : DataOrder.BEHIND;
  }

  private Proof proof(DataNode node, DataNode rival) {
    return master
        .mode
        .lastFed
        .map(fed ->
            switch (DataOrder.of(node.data(), fed.data())) {
              case SAME, AHEAD -> node.data().history().isPresent() ? Proof.OFFSET : Proof.NONE;
              case UNKNOWN ->
                  fed.node().equals(node.address)
                          && (node.data().keys().equals(fed.data().keys())
                              || keys(node) > keys(rival))
                      ? Proof.EARLIER_PROCESS
                      : Proof.NONE;
              case BEHIND, DIVERGED, EMPTY -> Proof.NONE;
            })
        .orElse(Proof.NONE);
  }

  /** What a promotion would keep now. A node that has restarted may have gone back in time. */
  public PromotedData promoted() {
    ModeState mode = master.mode;
    if (!mode.followsSource()) {
      return PromotedData.UNKNOWN;
    }
    DataNode chosen = replicaWithMoreData().orElse(master.node());
    if (!isReadable(chosen)) {
      return PromotedData.UNKNOWN;
    }
    boolean hasAll =
        mode.received
            .at(ctx.now)
            .latest()
            .flatMap(last ->
                chosen.data().history().filter(own -> own.heldOf(last.history()) >= last.offset()))
            .isPresent();
    return new PromotedData(keys(chosen), mode.mostKeys, mode.hasSeenStream && hasAll);
  }

  /** Whether something shows that this node has all that the standby has received. */
  boolean hasAllReceived(DataNode node) {
    return proof(node, master.node()) != Proof.NONE;
  }

  /** What a promotion would erase now. */
  public PromotionRisk risk() {
    if (!master.mode.followsSource()) {
      return PromotionRisk.NONE;
    }
    DataNode head = master.node();
    DataNode chosen = replicaWithMoreData().orElse(head);
    boolean hasAll = hasAllReceived(chosen);
    List<String> conflicts = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    if (chosen != head) {
      warnings.add(
          "%s has later data than the head %s, and becomes the master"
              .formatted(describe(chosen), describe(head)));
    }
    master
        .mode
        .lastFed
        .filter(any -> !hasAll)
        .ifPresent(fed ->
            warnings.add(
                "%s may lack some of what the standby has received: %s had %s keys"
                    .formatted(
                        describe(chosen), ctx.announced(fed.node()), fed.data().keys().orElse(0))));
    for (DataNode other : separateCopies().stream().filter(node -> node != chosen).toList()) {
      DataOrder order = order(chosen, other);
      boolean isUnranked = order == DataOrder.UNKNOWN && other.data().hasKeys();
      if (!isReadable(other)) {
        if (!hasAll) {
          warnings.add(
              ctx.announced(other.address)
                  + " is down or loading. If it returns as a replica of the new master, its data is erased even if it is later");
        }
      } else if (order.isLess() || (isUnranked && keys(other) != keys(chosen))) {
        conflicts.add(describe(other));
      } else if (isUnranked) {
        warnings.add(
            "%s will be erased, and only its key count suggests that it has the same data"
                .formatted(describe(other)));
      }
    }
    String conflict =
        conflicts.isEmpty()
            ? ""
            : "a promotion keeps the data of %s, and erases that of %s, which may be later"
                .formatted(describe(chosen), String.join(" and ", conflicts));
    return new PromotionRisk(conflict, String.join(". ", warnings));
  }

  private String describe(DataNode node) {
    return ctx.announced(node.address) + " (" + keys(node) + " keys)";
  }

  private static long keys(DataNode node) {
    return node.data().keys().orElse(0);
  }
}
