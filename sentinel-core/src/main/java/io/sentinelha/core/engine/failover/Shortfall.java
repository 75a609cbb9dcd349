package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.failover.ReplicaSelection.SelectionContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;
import java.util.Optional;

/** Whether a replica of a {@link Lossless} group may lack an acknowledged write. */
final class Shortfall {

  private Shortfall() {}

  /** Whether the best one that is fit lacks something that another one has. */
  static boolean isBehind(
      WatchedPrimary primary, DataNode best, List<DataNode> candidates, SelectionContext c) {
    if (KeptWrites.areRanked(primary)) {
      return !KeptWrites.areTheLast(best);
    }
    return primary.settings.isLossless()
        && (candidates.stream().anyMatch(other -> other != best && hasMore(other, best, c))
            || mayLackAForgottenWrite(primary, best, candidates));
  }

  /** What keeps the best one from being promoted, if it {@link #isBehind}. */
  static String reason(WatchedPrimary primary, DataNode best, List<DataNode> candidates) {
    return !KeptWrites.areRanked(primary) && mayLackAForgottenWrite(primary, best, candidates)
        ? "a replica has lost its data, and with them perhaps writes that the others lack"
        : "a replica that cannot be promoted has writes that the others lack";
  }

  /**
   * Whether too few are left if those do not count that have lost their data, and with them perhaps
   * a write that the best one lacks. The primary may then be the only one who has it.
   */
  private static boolean mayLackAForgottenWrite(
      WatchedPrimary primary, DataNode best, List<DataNode> candidates) {
    DataNode leading = primary.node();
    long beginning =
        leading
            .info()
            .history()
            .map(h -> leading.role().hasLed() ? h.forkedAt() - 1 : h.offset())
            .orElse(0L);
    // Where one replica confirms, somebody has acknowledged all that a primary was promoted with.
    boolean isAnybodySuspect =
        primary.settings.enforcedGuard().syncReplicas() == 1
            && leading.restartTracker.before().isEmpty();
    long forgetful =
        candidates.stream()
            .filter(
                node ->
                    best.info().offset() < beginning
                        ? isAnybodySuspect || isEmpty(node)
                        : isEmpty(node) && mayHaveHadMore(node, best))
            .count();
    return forgetful > 0
        && leading.info().rank().filter(rank -> rank.offset() > 0).isPresent()
        && candidates.size() - forgetful < Lossless.needed(primary);
  }

  private static boolean isEmpty(DataNode node) {
    return node.info().rank().filter(rank -> rank.offset() == 0).isPresent();
  }

  private static boolean mayHaveHadMore(DataNode restarted, DataNode best) {
    return (restarted.role().hasFollowed()
            || restarted.primary.node().info().attached().contains(restarted.address))
        && !restarted.recovery.isMadeUpForBy(best.info().offset());
  }

  private static boolean hasMore(DataNode other, DataNode best, SelectionContext c) {
    int doubt = ReplicaSelection.doubt(other, c) - ReplicaSelection.doubt(best, c);
    return doubt < 0
        || (doubt == 0 && other.info().offset() > best.info().offset())
        || (doubt > 0 && !KeptWrites.areTheLast(best) && mayBeNewer(other, best, c))
        || (doubt > 0 && !KeptWrites.areTheLast(best) && mayHaveKeptANewerStream(other, best, c))
        || hasMoreFromBefore(other, best, c);
  }

  /**
   * Whether the best one has not even all that the primary began with, and another one has more of
   * that, as the primary before it does.
   */
  private static boolean hasMoreFromBefore(DataNode other, DataNode best, SelectionContext c) {
    if (ReplicaSelection.kinship(best, c).filter(k -> k != History.Kinship.FOREIGN).isEmpty()) {
      return false;
    }
    History known = c.lineage().orElseThrow();
    long held = other.info().history().map(h -> h.heldOf(known.previousId())).orElse(0L);
    return Math.min(held, known.heldOf(known.previousId())) > best.info().offset();
  }

  /**
   * Whether a replica's stream may be one that the primary began in restarts that were not seen
   * here.
   */
  private static boolean mayBeNewer(DataNode other, DataNode best, SelectionContext c) {
    boolean isUnexplained =
        ReplicaSelection.isLinkedLately(other)
            && ReplicaSelection.kinship(other, c).equals(Optional.of(History.Kinship.FOREIGN))
            && other.primary.node().restartTracker.lost(other.primary).isEmpty();
    if (!isUnexplained) {
      return false;
    }
    History theirs = other.info().history().orElseThrow();
    History known = c.lineage().orElseThrow();
    return !theirs.id().equals(known.previousId())
        && (theirs.forkedAt() < 0
            ? other.info().offset() > best.info().offset()
            : theirs.forkedAt() >= known.forkedAt());
  }

  /**
   * Whether a replica that was restarted is further than the best one, in a stream that is not an
   * earlier one of that: offsets go on through the primary's restarts, and it may have been the
   * only one to follow the last.
   */
  private static boolean mayHaveKeptANewerStream(
      DataNode other, DataNode best, SelectionContext c) {
    boolean isOfThePrimary =
        ReplicaSelection.kinship(best, c).equals(Optional.of(History.Kinship.SAME));
    return other.role().reported() == Role.REPLICA
        && !(isOfThePrimary && FormerPrimary.isLeftBehindBy(other, best))
        && ReplicaSelection.wasNeverSynced(other)
        && other.info().follows().equals(Optional.of(other.primary.node().address))
        && other.info().offset() > best.info().offset()
        && !other
            .info()
            .history()
            .map(History::id)
            .equals(best.info().history().map(History::previousId))
        && other.primary.node().restartTracker.lost(other.primary).isEmpty();
  }
}
