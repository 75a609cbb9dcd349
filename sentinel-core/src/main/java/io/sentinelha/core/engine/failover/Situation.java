package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.failover.ReplicaSelection.SelectionContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is known of a primary when one of its replicas is to be chosen. */
public final class Situation {

  private Situation() {}

  /** What the choice of a replica depends on at this moment. */
  public static SelectionContext of(Context ctx, WatchedPrimary primary) {
    SelectionContext usual =
        of(ctx, primary, primary.settings.offsetFirst() || primary.settings.isLossless());
    return wouldLoseWrites(primary, usual) ? of(ctx, primary, true) : usual;
  }

  private static SelectionContext of(Context ctx, WatchedPrimary primary, boolean offsetFirst) {
    DataNode node = primary.node();
    boolean byRank = ServerViews.mode(primary) != ServerViews.Mode.NONE;
    SelectionContext plain =
        new SelectionContext(
            ctx.now,
            primary.isDown(),
            primary.isDown() ? downMillis(ctx.now, node) : 0,
            primary.settings.downAfterMillis(),
            ctx.tuning.of(Period.PING_PERIOD),
            ctx.tuning.of(Period.INFO_PERIOD),
            lineage(primary),
            node.info().keys().orElse(0) > 0,
            node.link.isRefused(),
            Long.MAX_VALUE,
            continued(primary),
            offsetFirst,
            byRank,
            byRank ? ServerViews.eligibleIds(primary) : Set.of());
    boolean someCatchUp = primary.replicas().stream().anyMatch(r -> !r.recovery.isOver());
    return someCatchUp
        ? plain.with(ReplicaSelection.select(List.copyOf(primary.replicas()), plain))
        : plain;
  }

  /**
   * The primary's history. It may have begun a new one since it last reported here, of which a
   * replica that went on to follow it tells.
   */
  private static Optional<History> lineage(WatchedPrimary primary) {
    Optional<History> reported = primary.node().info().history();
    if (reported.isEmpty()) {
      return reported;
    }
    Optional<History> lost = primary.node().restartTracker.lost(primary);
    if (lost.isPresent()) {
      return lost; // Who has copied what the primary came back with has lost it, too.
    }
    String before = reported.get().id();
    return primary.replicas().stream()
        .filter(r -> !r.isDown() && ReplicaSelection.isLinkedLately(r))
        .flatMap(r -> r.info().history().stream())
        .filter(h -> h.previousId().equals(before))
        .max(Comparator.comparingLong(History::offset))
        .or(() -> reported);
  }

  /** The histories that those replicas go on from which can be asked. */
  private static Set<String> continued(WatchedPrimary primary) {
    Set<String> all = new HashSet<>();
    for (DataNode replica : primary.replicas()) {
      replica
          .info()
          .history()
          .filter(h -> !replica.isDown() && h.forkedAt() >= 0)
          .ifPresent(h -> all.add(h.previousId()));
    }
    return all;
  }

  /**
   * For how long the primary has been gone. A tilt may have noticed it much later than the replicas
   * lost it, and they must not be found too old for that.
   */
  private static long downMillis(long now, DataNode node) {
    return now - Math.min(node.health().downSince(), node.link.view().lastValidReply());
  }

  /**
   * Whether the usual choice in a planned failover lacks writes, and will not get them any more.
   */
  private static boolean wouldLoseWrites(WatchedPrimary primary, SelectionContext usual) {
    return primary.drain() != WriteDrain.NONE
        && ReplicaSelection.select(List.copyOf(primary.replicas()), usual)
            .filter(
                best ->
                    !best.info().replicationUp() || primary.drain() instanceof WriteDrain.Promoting)
            .filter(
                best ->
                    primary.replicas().stream()
                        .anyMatch(
                            r ->
                                r.info().replicationUp()
                                    && r.info().offset() > best.info().offset()))
            .isPresent();
  }
}
