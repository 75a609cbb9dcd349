package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Rank;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether to believe a replica that keeps its data because the primary came back with less. One
 * that had never reached this primary knows only of the writes before its promotion; another may
 * have helped it to confirm more.
 */
final class KeptWrites {

  private KeptWrites() {}

  /** Whether it has all that somebody keeps, be it itself, and nobody may have later writes. */
  static boolean areTheLast(DataNode replica) {
    if (areRanked(replica.primary)) {
      return isOfTheHighestRank(replica);
    }
    return replica.primary.replicas().stream()
        .filter(
            keeper -> keeper.info().keepsMore() && (keeper == replica || hasAllOf(replica, keeper)))
        .anyMatch(
            keeper ->
                replica.primary.replicas().stream()
                    .noneMatch(other -> mayBeLater(other, replica, keeper)));
  }

  /** Whether the primary came back with less, and all who may have the rest tell their ranks. */
  static boolean areRanked(WatchedPrimary primary) {
    return primary.settings.isLossless()
        && (primary.replicas().stream()
                .anyMatch(
                    r -> r.followsPrimary() && (r.info().keepsMore() || r.info().refusesEmpty()))
            || primary.node().info().keepsMore()
            || primary.node().restartTracker.lost(primary).isPresent())
        && rivals(primary).allMatch(node -> node.info().rank().isPresent())
        && eras(primary) == 1;
  }

  private static long eras(WatchedPrimary primary) {
    return rivals(primary)
        .flatMap(node -> node.info().rank().stream())
        .mapToLong(Rank::era)
        .filter(era -> era != 0)
        .distinct()
        .count();
  }

  /** The primary itself is one if somebody has made it a replica of a node that has less. */
  private static Stream<DataNode> rivals(WatchedPrimary primary) {
    DataNode leading = primary.node();
    return Stream.concat(
        Stream.of(leading).filter(node -> node.info().keepsMore()),
        primary.replicas().stream()
            .filter(node -> !node.isDown() && !node.isAliasOf(leading))
            .filter(node -> primary.replicas().stream().noneMatch(k -> wentAstray(node, k))));
  }

  /** Whether its rank is of a term that the primary began with less, and without an election. */
  private static boolean wentAstray(DataNode node, DataNode keeper) {
    return keeper.info().keepsMore()
        && node.info().history().filter(h -> isRefused(h.id(), keeper)).isPresent()
        && node.info()
            .rank()
            .filter(own -> own.epoch() <= keeper.info().rank().map(Rank::epoch).orElse(0L))
            .flatMap(own -> node.primary.node().info().rank().filter(own::isOfTheTermOf))
            .isPresent();
  }

  /**
   * Or has all that one of that rank has. Within one stream the offset decides: ranks stand still
   * under a primary that tells no term.
   */
  private static boolean isOfTheHighestRank(DataNode replica) {
    Optional<Rank> highest =
        rivals(replica.primary)
            .flatMap(node -> node.info().rank().stream())
            .max(Comparator.naturalOrder());
    Optional<String> stream = replica.info().history().map(History::id);
    return rivals(replica.primary)
            .filter(node -> node.info().rank().equals(highest))
            .anyMatch(node -> node == replica || hasAllOf(replica, node))
        && rivals(replica.primary)
            .filter(
                node ->
                    node.role().reported() == Role.REPLICA
                        && node.info().offset() > replica.info().offset())
            .noneMatch(node -> node.info().history().map(History::id).equals(stream));
  }

  private static boolean hasAllOf(DataNode replica, DataNode keeper) {
    return !keeper.isDown()
        && replica.role().reported() == Role.REPLICA
        && !replica.info().isIncomplete()
        && FormerPrimary.covers(replica, keeper);
  }

  /** A former primary's offset tells nothing: it counts writes that were never confirmed. */
  private static boolean mayBeLater(DataNode other, DataNode replica, DataNode keeper) {
    if (other.isDown() || other.info().history().isEmpty() || replica.info().history().isEmpty()) {
      return false;
    }
    String stream = other.info().history().get().id();
    History own = replica.info().history().get();
    if (stream.equals(own.id()) || stream.equals(own.previousId()) || isRefused(stream, keeper)) {
      return false;
    }
    if (replica
        .primary
        .node()
        .restartTracker
        .before()
        .filter(lost -> parts(lost, own, other))
        .isPresent()) {
      return false;
    }
    return ReplicaSelection.wasNeverSynced(replica)
        ? other.info().offset() > 0 && !FormerPrimary.covers(replica, other)
        : other.info().offset() > replica.info().offset()
            && !(other.info().keepsMore() && ReplicaSelection.wasNeverSynced(other))
            && !FormerPrimary.isLeftBehindBy(other, replica);
  }

  /** Whether one went on with the stream that the primary has lost, and another stayed behind. */
  private static boolean parts(History lost, History own, DataNode other) {
    History theirs = other.info().history().orElseThrow();
    return own.heldOf(lost.id()) >= Math.max(1, lost.forkedAt() - 1)
        && theirs.heldOf(lost.id()) == 0
        && theirs.heldOf(lost.previousId()) > 0;
  }

  /** Whether the primary came back with this stream. An earlier report tells of the one it lost. */
  private static boolean isRefused(String stream, DataNode keeper) {
    DataNode leading = keeper.primary.node();
    return leading.info().receivedAt() >= keeper.info().keepsMoreSince()
        && leading.info().history().filter(h -> h.id().equals(stream)).isPresent();
  }
}
