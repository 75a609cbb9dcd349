package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Event.FenceAnswered;
import io.sentinelha.core.engine.Event.FenceOutcome;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Sees to it that whoever is promoted has every write that a primary has acknowledged when k of its
 * N replicas had it. Before the replicas are compared, N−k+1 of them are cut off from the primary:
 * one of these has the last acknowledged write, and the others are too few to confirm another.
 *
 * @see "docs/operating.md, What is lost when"
 */
public final class Lossless {

  /** From the first order on. */
  private static final long PATIENCE_MILLIS = 2_000;

  private Lossless() {}

  /**
   * Cuts the replicas off, and returns whether one may be chosen now. An operator's order is
   * carried out in any case, if late.
   */
  static boolean isReady(
      Context ctx, WatchedPrimary primary, Selecting selecting, NextDeadline deadline) {
    if (!primary.settings.isLossless()) {
      return true;
    }
    long epoch = selecting.epoch().value();
    long since =
        primary
            .failover()
            .switchover()
            .map(order -> order.until() - order.millis() / 2)
            .orElse(selecting.since());
    boolean late =
        deadline.due(ctx.now, since + PATIENCE_MILLIS) && !CatchUp.hasTime(ctx, primary, selecting);
    if (late && selecting.forced() && primary.failover().switchover().isEmpty()) {
      return true; // A switchover loses nothing, or does not take place.
    }
    if (late) {
      Promotion.abort(ctx, primary, "-failover-abort-unsafe", whyLate(primary, selecting));
      primary.candidacy.lackedReplica(ctx.now);
      return false;
    }
    for (DataNode replica : primary.replicas()) {
      if (!replica.isDown() && replica.link.canSend(1)) {
        fence(ctx, replica, epoch);
      }
    }
    return cutOff(primary, epoch).size() >= needed(primary);
  }

  private static String whyLate(WatchedPrimary primary, Selecting selecting) {
    int cutOff = cutOff(primary, selecting.epoch().value()).size();
    if (cutOff >= needed(primary) && CatchUp.wasTried(primary, selecting)) {
      return "the best replica could not fetch the last writes from another one in time";
    }
    return "acknowledged writes may be missing: "
        + cutOff
        + " replicas could be cut off from the master, "
        + needed(primary)
        + " are needed";
  }

  private static void fence(Context ctx, DataNode replica, long epoch) {
    WatchedPrimary primary = replica.primary;
    boolean demotes = primary.isDown() && FormerPrimary.mustBeDemoted(replica);
    if (demotes ? replica.cutOff.beginDemotion(epoch) : replica.cutOff.begin(epoch)) {
      Request order =
          demotes
              ? new Request.Demote(epoch, ctx.spoken(primary.node().address))
              : new Request.FenceReplica(epoch, true);
      replica.link.send(ctx, order, primary.settings.renamedCommands());
    }
  }

  /** One that is loading cannot say yet what it has. */
  private static List<DataNode> cutOff(WatchedPrimary primary, long epoch) {
    return primary.replicas().stream()
        .filter(r -> (r.cutOff.isIn(epoch) && !r.info().isLoading()) || isSuccessor(r))
        .toList();
  }

  /**
   * How many replicas must be fenced: all but k−1. A replica that is down counts too, because it
   * may have returned and confirmed writes since this supervisor last saw it.
   */
  static long needed(WatchedPrimary primary) {
    int confirming = primary.settings.enforcedGuard().syncReplicas();
    long mayHave = primary.replicas().stream().filter(r -> !isPredecessor(r)).count();
    return Math.max(1, mayHave - confirming + 1);
  }

  /**
   * Whether a node is still the master of the stream before, while the primary follows its
   * successor. Two leaders that overlap leave that behind. It cannot be fenced, and has confirmed
   * nothing.
   */
  private static boolean isPredecessor(DataNode replica) {
    DataNode leading = replica.primary.node();
    return replica.role().reported() == Role.PRIMARY
        && !replica.isDown()
        && leading.role().reported() == Role.REPLICA
        && leading.info().replicationUp()
        && replica.info().history().isPresent()
        && replica
            .info()
            .history()
            .map(History::id)
            .equals(leading.info().history().map(History::previousId))
        && replica.primary.replicas().stream().anyMatch(Lossless::isSuccessor);
  }

  /** Among whom to choose. */
  static List<DataNode> candidates(WatchedPrimary primary, Selecting selecting) {
    List<DataNode> safe = cutOff(primary, selecting.epoch().value());
    return !primary.settings.isLossless() || safe.size() < needed(primary)
        ? List.copyOf(primary.replicas())
        : safe;
  }

  /**
   * Whether an earlier leader has promoted this replica, and it has all of the primary's stream
   * that anybody is known to have. It cannot be fenced, but follows nobody, and is the one to
   * choose.
   */
  static boolean isSuccessor(DataNode replica) {
    WatchedPrimary primary = replica.primary;
    if (!primary.settings.isLossless()
        || replica.role().reported() != Role.PRIMARY
        || replica.isDown()
        || !primary.isDown()
        || replica.info().history().isEmpty()
        || primary.node().info().history().isEmpty()) {
      return false;
    }
    if (KeptWrites.areTheLast(replica)) {
      return true; // It was promoted because the primary had come back with less.
    }
    History own = replica.info().history().get();
    String stream = primary.node().info().history().get().id();
    return own.id().equals(stream)
        ? hasSteppedDownFor(replica)
        : own.previousId().equals(stream)
            && primary.nodes().stream()
                .filter(node -> node != replica && node != primary.node())
                .allMatch(node -> isCoveredBy(own, node));
  }

  /** Whom the primary followed before its own promotion is its predecessor, and does not count. */
  private static boolean hasSteppedDownFor(DataNode replica) {
    DataNode leading = replica.primary.node();
    return leading.role().reported() == Role.REPLICA
        && leading.info().follows().equals(Optional.of(replica.address));
  }

  private static boolean isCoveredBy(History successor, DataNode node) {
    return node.info()
        .history()
        .map(
            h ->
                h.id().equals(successor.id())
                    || (h.id().equals(successor.previousId())
                        && node.info().offset() < successor.forkedAt())
                    || h.offset() == 0)
        .orElse(true);
  }

  /** An operator wanted a failover that may lose acknowledged writes. */
  static void warn(
      Context ctx, WatchedPrimary primary, Selecting selecting, DataNode chosen, boolean isBehind) {
    int safe = cutOff(primary, selecting.epoch().value()).size();
    if (primary.settings.isLossless() && (isBehind || safe < needed(primary))) {
      String figures = " cut-off " + safe + "/" + needed(primary);
      ctx.announce(Notices.node(Level.WARNING, "+failover-unsafe", primary, chosen, figures));
    }
  }

  /** Whether enough replicas can be reached to try. */
  static boolean isPossible(WatchedPrimary primary) {
    return !primary.settings.isLossless()
        || primary.replicas().stream().filter(r -> !r.isDown() && r.link.isOpen()).count()
            >= needed(primary);
  }

  /** A replica answered. */
  public static void answered(Context ctx, DataNode replica, FenceAnswered answer) {
    if (answer.outcome() != FenceOutcome.FENCED && answer.outcome() != FenceOutcome.FOLLOWS) {
      replica.cutOff.refused(answer.epoch());
    }
    switch (answer.outcome()) {
      case FENCED -> {
        replica.cutOff.answered(answer.epoch());
        replica.cutOff.takeReport(answer.epoch(), ctx.now);
        replica.reportedOffset(answer.offset());
        replica.wantInfo();
      }
      case UNKNOWN -> { // The best that can be had there is a fresh report.
        replica.cutOff.answered(answer.epoch());
        replica.wantInfo();
      }
      case STALE -> learnOf(ctx, replica.primary, answer.epoch());
      case FOLLOWS, REFUSED -> {}
    }
    replica.primary.touch();
  }

  /** A replica was fenced in this epoch, so only a later one has a say there. */
  static void learnOf(Context ctx, WatchedPrimary primary, long epoch) {
    if (ctx.currentEpoch.believes(epoch) && epoch > ctx.currentEpoch.value()) {
      ctx.durability.whenSafe(ctx.durability.change(), List.of(primary.adopt(new Epoch(epoch))));
    }
  }
}
