package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.failover.ReplicaSelection.SelectionContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;
import java.util.Optional;

/** What a leader does: choose a replica and promote it. {@link Repointing} follows. */
public final class Promotion {

  private static final String LOADING = "LOADING";
  private static final String STALE = "STALEEPOCH";

  private Promotion() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    Failover before;
    do {
      before = primary.failover();
      step(ctx, primary, deadline);
    } while (primary.failover() != before);
  }

  private static void step(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.failover() instanceof Selecting selecting) {
      if (Affirmation.isMeant(primary, selecting.switchover())) {
        Affirmation.won(ctx, primary, selecting);
      } else if (primary.failover().switchover().isEmpty()) {
        select(ctx, primary, selecting, deadline);
      } else if (PlannedFailover.isComplete(ctx, primary)
          && Lossless.isReady(ctx, primary, selecting, deadline)) {
        handOver(ctx, primary, selecting);
      }
    } else if (primary.failover() instanceof SendingPromotion sending) {
      order(ctx, primary, sending, deadline);
    } else if (primary.failover() instanceof AwaitingPromotion awaiting) {
      await(ctx, primary, awaiting, deadline);
    } else if (primary.failover() instanceof Reconfiguring reconfiguring) {
      Repointing.run(ctx, primary, reconfiguring, deadline);
    }
  }

  /** Anybody can end the primary's pause, so in a lossless group the fences have the last word. */
  private static void handOver(Context ctx, WatchedPrimary primary, Selecting selecting) {
    Optional<DataNode> target = Switchover.target(ctx, primary);
    List<DataNode> candidates = Lossless.candidates(primary, selecting);
    if (target.isPresent()
        && Shortfall.isBehind(primary, target.get(), candidates, Situation.of(ctx, primary))) {
      abort(
          ctx,
          primary,
          "-failover-abort-unsafe",
          "another replica has writes that the chosen one lacks");
    } else {
      promote(ctx, primary, selecting, target);
    }
  }

  private static void select(
      Context ctx, WatchedPrimary primary, Selecting selecting, NextDeadline deadline) {
    if (!selecting.forced() && !primary.isObjectivelyDown()) {
      // It is back just in time.
      abort(
          ctx,
          primary,
          "-failover-abort-not-elected",
          "too few still agree that the master is down");
      return;
    }
    if (!selecting.forced() && DemotedPrimary.isNamedByMistake(ctx, primary)) {
      giveUp(ctx, primary);
      return;
    }
    boolean mayRestore =
        !selecting.forced()
            && primary.candidacy.isFirstAttempt()
            && !DemotedPrimary.isOutdone(ctx, primary);
    if (mayRestore
        && DemotedPrimary.followsNobody(primary, primary.node())
        && DemotedPrimary.livesAsReplica(ctx, primary)) {
      restore(ctx, primary, "the master still has its data, and is told to be one again");
      return;
    }
    if (!Lossless.isReady(ctx, primary, selecting, deadline)) {
      return;
    }
    SelectionContext selection = Situation.of(ctx, primary);
    if (SelectionDelay.isWorthwhile(primary, selecting, selection, deadline)) {
      return;
    }
    Optional<Restraint> awaited = LastPrimary.awaitedByLeader(ctx, primary);
    if (!selecting.forced() && awaited.isPresent()) { // The first one came back just now.
      abort(ctx, primary, "-failover-abort-no-good-slave", awaited.get().reason());
      return;
    }
    List<DataNode> candidates = Lossless.candidates(primary, selecting);
    ReplicaSelection.Choice choice = ReplicaSelection.choose(candidates, selection);
    if (!selecting.forced()
        && choice.best().isPresent()
        && SelectionDelay.othersMayHaveMore(
            ctx, primary, choice.best().get(), selecting, deadline)) {
      return;
    }
    boolean isBehind =
        choice
            .best()
            .filter(best -> Shortfall.isBehind(primary, best, candidates, selection))
            .isPresent();
    if (isBehind && CatchUp.run(ctx, primary, selecting, selection, deadline)) {
      return;
    }
    primary.observer.judged(choice.verdicts());
    if (isBehind && !selecting.forced()) {
      abort(
          ctx,
          primary,
          "-failover-abort-unsafe",
          Shortfall.reason(primary, choice.best().orElseThrow(), candidates)
              + (CatchUp.wasTried(primary, selecting)
                  ? " and could not fetch: see their logs"
                  : ""));
      primary.candidacy.lackedReplica(ctx.now);
      return;
    }
    choice.best().ifPresent(best -> Lossless.warn(ctx, primary, selecting, best, isBehind));
    promote(ctx, primary, selecting, choice.best());
  }

  private static void promote(
      Context ctx, WatchedPrimary primary, Selecting selecting, Optional<DataNode> best) {
    if (best.isEmpty()) {
      giveUp(ctx, primary);
      return;
    }
    DataNode chosen = best.get();
    chosen.beingPromoted(true);
    primary.observer.selected(chosen);
    ctx.announce(Notices.node(Level.WARNING, "+selected-slave", primary, chosen));
    ctx.announce(Notices.node(Level.NOTICE, "+failover-state-send-slaveof-noone", primary, chosen));
    primary.advance(selecting.toSendingPromotion(chosen, ctx.now));
  }

  /** Whether a leader could do anything at this moment. */
  static boolean isPossible(Context ctx, WatchedPrimary primary) {
    return (DemotedPrimary.livesAsReplica(ctx, primary) && !DemotedPrimary.belongsToOthers(primary))
        || (!DemotedPrimary.isNamedByMistake(ctx, primary)
            && Lossless.isPossible(primary)
            && hasFitReplica(ctx, primary));
  }

  private static boolean hasFitReplica(Context ctx, WatchedPrimary primary) {
    return ReplicaSelection.select(List.copyOf(primary.replicas()), Situation.of(ctx, primary))
        .isPresent();
  }

  /**
   * Nobody can take the primary's place. One that lives, but was made a replica by somebody, gets
   * its role back from the leader: two nodes that follow each other serve nobody.
   */
  private static void giveUp(Context ctx, WatchedPrimary primary) {
    String why = "no replica is fit to be promoted";
    if (DemotedPrimary.livesAsReplica(ctx, primary) && DemotedPrimary.belongsToOthers(primary)) {
      Endpoint other = ctx.spoken(primary.node().info().follows().orElseThrow());
      abort(ctx, primary, "-failover-abort-no-good-slave", why + "; it is a replica of " + other);
      ctx.announce(
          Notices.primary(
              Level.WARNING, "+monitors-slave", primary, " of " + Notices.words(other)));
    } else if (DemotedPrimary.livesAsReplica(ctx, primary)) {
      restore(ctx, primary, why + "; the master is told to be one again");
    } else {
      abort(ctx, primary, "-failover-abort-no-good-slave", why);
    }
    primary.candidacy.lackedReplica(ctx.now);
  }

  private static void restore(Context ctx, WatchedPrimary primary, String why) {
    abort(ctx, primary, "-failover-abort-no-good-slave", why);
    ctx.announce(Notices.primary(Level.WARNING, "+restore-master", primary));
    sendPromotion(ctx, primary, primary.node(), false);
  }

  private static void order(
      Context ctx, WatchedPrimary primary, SendingPromotion sending, NextDeadline deadline) {
    DataNode chosen = sending.chosen();
    if (chosen.link.canSend(1)) {
      sendPromotion(ctx, primary, chosen, false);
      ctx.announce(Notices.node(Level.NOTICE, "+failover-state-wait-promotion", primary, chosen));
      primary.advance(sending.toAwaitingPromotion(ctx.now));
    } else if (isLost(ctx, primary, chosen, sending.since(), deadline)) {
      abort(
          ctx,
          primary,
          "-failover-abort-slave-timeout",
          "the chosen replica could not be told: no connection to it");
    }
  }

  /** The order, and right behind it the question whether it was obeyed. */
  static void sendPromotion(Context ctx, WatchedPrimary primary, DataNode chosen, boolean plain) {
    PrimarySettings settings = primary.settings;
    primary.observer.promotionSent(chosen);
    chosen.link.send(
        ctx,
        new Request.ChangeRole(Optional.empty(), settings.enforcedGuard(), plain),
        settings.renamedCommands());
    chosen.askInfoNow(ctx, settings);
  }

  /**
   * The node refused the order: once more, without the transaction that one command may spoil. One
   * that is reading its data, or was fenced since, would refuse that, too.
   */
  public static void refused(Context ctx, WatchedPrimary primary, DataNode node, String error) {
    boolean again = !error.startsWith(LOADING) && !error.startsWith(STALE);
    if (primary.failover() instanceof AwaitingPromotion a && a.chosen() == node && !a.plain()) {
      primary.observer.promotionRefused(node, error);
      if (!again) {
        return;
      }
      sendPromotion(ctx, primary, node, true);
      primary.advance(a.retriedPlain());
      return;
    }
    if (primary.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && (error.startsWith("ERR") || error.startsWith("NOPERM"))) {
      tryAnother(ctx, primary, node);
      return;
    }
    node.task()
        .pointedAt()
        .filter(at -> again)
        .ifPresent(at -> Repointing.sendPointer(ctx, primary, node, at, true));
    node.pointedAt(Optional.empty());
  }

  /** It has refused both forms of the order, so waiting is of no use if there is another one. */
  private static void tryAnother(Context ctx, WatchedPrimary primary, DataNode refusing) {
    refusing.refusedPromotion();
    if (ReplicaSelection.select(List.copyOf(primary.replicas()), Situation.of(ctx, primary))
        .filter(next -> !next.task().refusedPromotion())
        .isPresent()) {
      abort(
          ctx,
          primary,
          "-failover-abort-slave-timeout",
          "the chosen replica refuses to be promoted");
      primary.touch();
    }
  }

  private static void await(
      Context ctx, WatchedPrimary primary, AwaitingPromotion awaiting, NextDeadline deadline) {
    if (isLost(ctx, primary, awaiting.chosen(), awaiting.since(), deadline)) {
      if (primary.failover().switchover().isPresent() && awaiting.chosen().link.canSend(1)) {
        Repointing.point(
            ctx, primary, awaiting.chosen(), primary.node().address); // It may have obeyed.
      }
      abort(
          ctx,
          primary,
          "-failover-abort-slave-timeout",
          awaiting.chosen().isDown()
              ? "the chosen replica went down"
              : "the chosen replica did not become a master in time");
    }
  }

  /** A chosen replica that went down, or took too long, will not be waited for. */
  private static boolean isLost(
      Context ctx, WatchedPrimary primary, DataNode chosen, long since, NextDeadline deadline) {
    long timeout = primary.settings.failoverTimeoutMillis();
    long most =
        primary.failover().switchover().map(s -> Math.min(timeout, s.millis())).orElse(timeout);
    boolean tooLong = deadline.due(ctx.now, since + most + 1);
    return chosen.isDown() || tooLong;
  }

  static void abort(Context ctx, WatchedPrimary primary, String event, String why) {
    ctx.announce(Notices.primary(Level.WARNING, event, primary));
    if (primary.failover() instanceof Selecting || primary.failover() instanceof SendingPromotion) {
      primary.activeFailover().ifPresent(stage -> Affirmation.nobodyElse(ctx, primary, stage));
    }
    primary.nodes().forEach(node -> node.beingPromoted(false));
    Optional<SwitchoverRequest> switchover = primary.abortFailover();
    primary.observer.aborted(why);
    primary.candidacy.failed(ctx, primary.settings.failoverTimeoutMillis());
    Switchover.failed(ctx, primary, switchover, why);
  }

  /** Gives a switchover up whose pause has ended. */
  static void takeBack(Context ctx, WatchedPrimary primary) {
    if (primary.failover() instanceof AwaitingPromotion a
        && a.chosen().link.canSend(1)
        && !primary.settings.isLossless()) {
      Repointing.point(ctx, primary, a.chosen(), primary.node().address);
    }
    abort(ctx, primary, "-failover-abort-master-timeout", "the pause of writes ended too early");
  }

  /** The chosen replica says that it is a primary. From here on the primary has moved. */
  public static void confirmed(Context ctx, WatchedPrimary primary, AwaitingPromotion awaiting) {
    if (PlannedFailover.hasLapsed(ctx, primary)) {
      takeBack(ctx, primary);
      return;
    }
    DataNode promoted = awaiting.chosen();
    primary.configEpoch = awaiting.epoch();
    long version = primary.touchDurable();
    primary.advance(awaiting.toReconfiguring(version, ctx.now));
    ctx.announce(Notices.node(Level.WARNING, "+promoted-slave", primary, promoted));
    Notices.reconfiguration(ctx, primary, true, primary.node().address, promoted.address)
        .ifPresent(script -> ctx.durability.whenSafe(version, List.of(script)));
    primary.observer.promoted(promoted);
    if (ctx.crashAfterPromotion) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    ctx.announce(Notices.primary(Level.WARNING, "+failover-state-reconf-slaves", primary));
  }
}
