package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.failover.ReplicaSelection.SelectionContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;
import java.util.Optional;

/**
 * In a {@link Lossless} group the last writes may be on a replica that cannot be promoted, as one
 * of priority 0. The best of the others is told to fetch them from there; both stay cut off. Whom
 * to promote is still decided by what the replicas report.
 */
final class CatchUp {

  /** How often the order is repeated, with the question how far it has come. */
  private static final long ASK_MILLIS = 25;

  private CatchUp() {}

  /** Has the best replica fetch that can; returns whether there is something to wait for. */
  static boolean run(
      Context ctx,
      WatchedPrimary primary,
      Selecting selecting,
      SelectionContext c,
      NextDeadline deadline) {
    long epoch = selecting.epoch().value();
    List<DataNode> ranked =
        Lossless.candidates(primary, selecting).stream()
            .filter(replica -> replica.cutOff.isIn(epoch))
            .sorted(ReplicaSelection.order(c))
            .toList();
    for (DataNode heir : ranked) {
      Optional<DataNode> source =
          ranked.stream()
              .filter(other -> !ReplicaSelection.isFit(other, c) && goesOnFrom(other, heir, c))
              .findFirst();
      if (source.isPresent()
          && ReplicaSelection.isFit(heir, c)
          && heir.cutOff.mayFetchIn(epoch)
          && !deadline.due(ctx.now, deadline(primary, selecting))) {
        order(ctx, heir, source.get(), epoch, deadline);
        return true;
      }
    }
    return false;
  }

  private static void order(
      Context ctx, DataNode best, DataNode from, long epoch, NextDeadline deadline) {
    WatchedPrimary primary = best.primary;
    boolean isNew = best.cutOff.beginFetch(epoch);
    if (isNew) {
      String words = " from " + Notices.words(ctx.spoken(from.address));
      String bytes = " bytes " + (from.info().offset() - best.info().offset());
      ctx.announce(Notices.node(Level.WARNING, "+slave-catch-up", primary, best, words + bytes));
    }
    boolean isDue =
        isNew
            || (!best.isReportOutdated()
                && deadline.due(ctx.now, best.info().receivedAt() + ASK_MILLIS));
    if (isDue && best.link.canSend(2)) {
      Request order =
          new Request.FetchStream(epoch, ctx.spoken(from.address), from.info().offset());
      best.link.send(ctx, order, primary.settings.renamedCommands());
      best.askInfoNow(ctx, primary.settings);
    }
  }

  /** Whether a replica was told to fetch in this attempt, and its time is not up. */
  static boolean hasTime(Context ctx, WatchedPrimary primary, Selecting selecting) {
    return ctx.now < deadline(primary, selecting) && wasTried(primary, selecting);
  }

  static boolean wasTried(WatchedPrimary primary, Selecting selecting) {
    long epoch = selecting.epoch().value();
    return primary.replicas().stream().anyMatch(r -> r.cutOff.hasFetchedIn(epoch));
  }

  /** A replica that lacks more than the other's backlog has to copy everything. */
  private static long deadline(WatchedPrimary primary, Selecting selecting) {
    return selecting.since() + primary.settings.failoverTimeoutMillis();
  }

  /**
   * Whether one has all that the best one has, and more of the same stream or of the primary's. Any
   * other stream may have forked before writes that a third one has.
   */
  private static boolean goesOnFrom(DataNode other, DataNode best, SelectionContext c) {
    if (other.isDown()
        || other.info().isIncomplete()
        || other.info().history().isEmpty()
        || best.info().history().isEmpty()) {
      return false;
    }
    History theirs = other.info().history().get();
    String stream = best.info().history().get().id();
    return other.info().offset() > best.info().offset()
        && theirs.heldOf(stream) >= Math.max(1, best.info().offset())
        && (theirs.id().equals(stream)
            || KeptWrites.areTheLast(other)
            || c.lineage().filter(known -> FormerPrimary.hasEverything(other, known)).isPresent()
            || ReplicaSelection.kinship(other, c).equals(Optional.of(History.Kinship.SAME)));
  }
}
