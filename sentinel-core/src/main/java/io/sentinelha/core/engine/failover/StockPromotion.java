package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;
import java.util.Optional;

/** The leader's replica selection for Redis and Valkey, which lack the lossless protocol. */
final class StockPromotion {

  private StockPromotion() {}

  /** Promotes the best replica, waits for fresher INFO, or aborts the attempt. */
  static void select(
      Context ctx, WatchedPrimary primary, Selecting selecting, NextDeadline deadline) {
    boolean mayRestore =
        !selecting.forced()
            && primary.candidacy.isFirstAttempt()
            && !DemotedPrimary.isOutdone(ctx, primary);
    if (mayRestore
        && DemotedPrimary.followsNobody(primary, primary.node())
        && DemotedPrimary.livesAsReplica(ctx, primary)) {
      Promotion.restore(
          ctx, primary, "the demoted master still has its data and is promoted again");
      return;
    }
    SelectionContext selection = Situation.of(ctx, primary);
    if (SelectionDelay.isWorthwhile(selecting, selection, deadline)) {
      return;
    }
    Optional<Restraint> awaited = LastPrimary.awaitedByLeader(ctx, primary);
    if (!selecting.forced() && awaited.isPresent()) { // The first replica came back just now.
      Promotion.abort(ctx, primary, "-failover-abort-no-good-slave", awaited.get().reason());
      return;
    }
    Optional<DataNode> best = Situation.bestReplica(ctx, primary);
    if (!selecting.forced()
        && best.isPresent()
        && SelectionDelay.othersMayHaveMore(ctx, primary, best.get(), selecting, deadline)) {
      return;
    }
    primary.observer.judged(ReplicaSelection.verdicts(selection.replicas(), selection));
    Optional<String> risk = best.flatMap(replica -> risk(primary, replica));
    if (risk.isPresent() && !selecting.forced()) {
      Promotion.abortAsUnsafe(ctx, primary, risk.get());
      return;
    }
    if (risk.isPresent()) {
      Promotion.warnUnsafe(
          ctx, best.orElseThrow(), replicasUp(primary).size(), replicasNeeded(primary));
    }
    Promotion.promote(ctx, primary, selecting, best);
  }

  /** Whether a leader could restore the master or promote a replica now. */
  static boolean isPossible(Context ctx, WatchedPrimary primary) {
    return (DemotedPrimary.livesAsReplica(ctx, primary) && !DemotedPrimary.belongsToOthers(primary))
        || (!DemotedPrimary.isNamedByMistake(ctx, primary)
            && Situation.bestReplica(ctx, primary)
                .filter(best -> risk(primary, best).isEmpty())
                .isPresent());
  }

  /** Why the promotion may lose writes that clients confirmed with WAIT, in a lossless group. */
  private static Optional<String> risk(WatchedPrimary primary, DataNode best) {
    if (!primary.settings.isLossless()) {
      return Optional.empty();
    }
    List<DataNode> up = replicasUp(primary);
    int needed = replicasNeeded(primary);
    if (up.size() < needed) {
      return Optional.of(
          "acknowledged writes may be missing: "
              + up.size()
              + " replicas answer, "
              + needed
              + " are needed");
    }
    Optional<String> history = best.info().history().map(History::id);
    return up.stream()
        .filter(r -> r.info().history().map(History::id).equals(history))
        .filter(r -> r.info().offset() > best.info().offset())
        .findFirst()
        .map(r -> r.address + " cannot be promoted, and has writes that the others lack");
  }

  private static List<DataNode> replicasUp(WatchedPrimary primary) {
    return primary.replicas().stream().filter(r -> !r.isDown() && r.link.isOpen()).toList();
  }

  private static int replicasNeeded(WatchedPrimary primary) {
    return primary.replicas().size() - primary.settings.enforcedGuard().syncReplicas() + 1;
  }
}
