package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.ServerViews.Mode;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The leader's stages after the election: selects a replica and promotes it. {@link Repointing}
 * then reconfigures the other nodes.
 */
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
      if (selecting.switchover().isEmpty()) {
        select(ctx, primary, selecting, deadline);
      } else {
        switchOver(ctx, primary, selecting);
      }
    } else if (primary.failover() instanceof Promising promising) {
      PromiseRound.run(ctx, primary, promising, deadline);
    } else if (primary.failover() instanceof SendingPromotion sending) {
      order(ctx, primary, sending, deadline);
    } else if (primary.failover() instanceof AwaitingPromotion awaiting) {
      await(ctx, primary, awaiting, deadline);
    } else if (primary.failover() instanceof Reconfiguring reconfiguring) {
      Repointing.run(ctx, primary, reconfiguring, deadline);
    }
  }

  private static void switchOver(Context ctx, WatchedPrimary primary, Selecting selecting) {
    boolean keepsMaster = Affirmation.isMeant(primary, selecting.switchover());
    if (!keepsMaster && !PlannedFailover.isComplete(ctx, primary)) {
      return;
    }
    Optional<DataNode> target =
        keepsMaster
            ? Optional.of(primary.node()).filter(node -> node.role().reported() == Role.PRIMARY)
            : Switchover.target(ctx, primary);
    if (ServerViews.mode(primary) != Mode.NONE && (keepsMaster || target.isPresent())) {
      askForPromises(ctx, primary, selecting, target);
    } else if (keepsMaster) {
      Affirmation.won(ctx, primary, selecting);
    } else {
      promote(ctx, primary, selecting, target);
    }
  }

  private static void askForPromises(
      Context ctx, WatchedPrimary primary, Selecting selecting, Optional<DataNode> wanted) {
    long nonce = 1 + (ctx.random.nextLong() >>> 33);
    primary.nodes().forEach(node -> node.asked(Times.NEVER));
    primary.advance(selecting.toPromising(nonce, ServerViews.members(primary), wanted, ctx.now));
  }

  private static void select(
      Context ctx, WatchedPrimary primary, Selecting selecting, NextDeadline deadline) {
    if (!selecting.forced() && !primary.isObjectivelyDown()) {
      // The master recovered after the election.
      abort(
          ctx,
          primary,
          "-failover-abort-not-elected",
          "the quorum no longer agrees that the master is down");
      return;
    }
    if (!selecting.forced() && DemotedPrimary.isNamedByMistake(ctx, primary)) {
      giveUp(ctx, primary);
      return;
    }
    if (ServerViews.mode(primary) != Mode.NONE) {
      askForPromises(ctx, primary, selecting, Optional.empty());
    } else {
      StockPromotion.select(ctx, primary, selecting, deadline);
    }
  }

  static void abortAsUnsafe(Context ctx, WatchedPrimary primary, String why) {
    abort(ctx, primary, "-failover-abort-unsafe", why);
    primary.candidacy.lackedReplica(ctx.now);
  }

  static void warnUnsafe(Context ctx, DataNode chosen, int answered, int needed) {
    chosen.primary.observer.assessed(
        "acknowledged writes may be lost: forced by an operator (+failover-unsafe)");
    String figures = " cut-off " + answered + "/" + needed;
    ctx.announce(Notices.node(Level.WARNING, "+failover-unsafe", chosen.primary, chosen, figures));
  }

  static void promote(
      Context ctx, WatchedPrimary primary, Selecting selecting, Optional<DataNode> best) {
    if (best.isEmpty()) {
      giveUp(ctx, primary);
      return;
    }
    announceChoice(ctx, primary, best.get());
    primary.advance(selecting.toSendingPromotion(best.get(), ctx.now));
  }

  /** Makes the winner of a view change the master; it may be the master already. */
  static void promote(Context ctx, Promising stage, DataNode chosen, Optional<View> view) {
    WatchedPrimary primary = chosen.primary;
    Optional<Request.Lead> lead = view.map(v -> new Request.Lead(v, chosen.info().runId()));
    if (chosen != primary.node()) {
      announceChoice(ctx, primary, chosen);
      ctx.announce(Notices.node(Level.NOTICE, "+failover-state-wait-promotion", primary, chosen));
    }
    primary.advance(stage.toAwaitingPromotion(chosen, lead, ctx.now));
    sendPromotion(ctx, primary, chosen, false);
  }

  private static void announceChoice(Context ctx, WatchedPrimary primary, DataNode chosen) {
    chosen.beingPromoted(true);
    primary.observer.selected(chosen);
    ctx.announce(Notices.node(Level.WARNING, "+selected-slave", primary, chosen));
    ctx.announce(Notices.node(Level.NOTICE, "+failover-state-send-slaveof-noone", primary, chosen));
  }

  /** Whether a leader could promote a replica or restore the master now. */
  static boolean isPossible(Context ctx, WatchedPrimary primary) {
    if (ServerViews.mode(primary) != Mode.NONE) {
      return ServerViews.hasQuorum(primary)
          && (Situation.bestReplica(ctx, primary).isPresent()
              || DemotedPrimary.livesAsReplica(ctx, primary));
    }
    return StockPromotion.isPossible(ctx, primary);
  }

  /**
   * Aborts for lack of an eligible replica. A running master that was made a replica gets its role
   * back, since the group would otherwise have no master.
   */
  private static void giveUp(Context ctx, WatchedPrimary primary) {
    String why = "no replica is eligible for promotion";
    if (DemotedPrimary.livesAsReplica(ctx, primary) && DemotedPrimary.belongsToOthers(primary)) {
      Endpoint other = ctx.spoken(primary.node().info().follows().orElseThrow());
      abort(ctx, primary, "-failover-abort-no-good-slave", why + "; it is a replica of " + other);
      ctx.announce(
          Notices.primary(
              Level.WARNING, "+monitors-slave", primary, " of " + Notices.words(other)));
    } else if (DemotedPrimary.livesAsReplica(ctx, primary)) {
      restore(ctx, primary, why + "; the demoted master is promoted again");
    } else {
      abort(ctx, primary, "-failover-abort-no-good-slave", why);
    }
    primary.candidacy.lackedReplica(ctx.now);
  }

  static void restore(Context ctx, WatchedPrimary primary, String why) {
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
          "the chosen replica could not be promoted: no connection to it");
    }
  }

  /** Sends the promotion command, followed by INFO to confirm it. */
  static void sendPromotion(Context ctx, WatchedPrimary primary, DataNode chosen, boolean plain) {
    PrimarySettings settings = primary.settings;
    Optional<Request.Lead> lead =
        primary.failover() instanceof AwaitingPromotion a ? a.lead() : Optional.empty();
    // A master that only starts a new term keeps its clients.
    if (lead.isEmpty() || chosen != primary.node() || chosen.role().reported() != Role.PRIMARY) {
      OptionalLong epoch = lead.stream().mapToLong(l -> l.view().term().epoch()).findAny();
      primary.observer.promotionSent(chosen);
      chosen.link.send(
          ctx,
          new Request.ChangeRole(
              Optional.empty(),
              settings.enforcedGuard(),
              plain,
              epoch,
              Repointing.abortsFailover(ctx, chosen)),
          settings.renamedCommands());
    }
    lead.ifPresent(request -> chosen.link.send(ctx, request, settings.renamedCommands()));
    chosen.askInfoNow(ctx, settings);
  }

  /**
   * Retries a rejected role change without the transaction, which one forbidden command may have
   * aborted. A node that is loading or has a later epoch would reject that too.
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

  /** A server refused to lead. If it is still a replica, the role change is being retried. */
  static void leadRefused(Context ctx, DataNode node, String error) {
    if (node.primary.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && a.lead().isPresent()
        && error.startsWith(STALE)) {
      abort(
          ctx,
          node.primary,
          "-failover-abort-slave-timeout",
          "the chosen server refused to lead: " + error);
    }
  }

  /** The replica rejected both forms of the command, so abort at once if another is eligible. */
  private static void tryAnother(Context ctx, WatchedPrimary primary, DataNode refusing) {
    refusing.refusedPromotion();
    if (Situation.bestReplica(ctx, primary)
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
      if (ServerViews.mode(primary) != Mode.NONE) {
        primary.candidacy.timedOut();
      } else if (awaiting.switchover().isPresent() && awaiting.chosen().link.canSend(1)) {
        Repointing.point(ctx, primary, awaiting.chosen(), primary.node().address);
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

  /** Whether the chosen replica went down or has timed out. */
  private static boolean isLost(
      Context ctx, WatchedPrimary primary, DataNode chosen, long since, NextDeadline deadline) {
    long timeout = Election.leaderTimeout(primary);
    long most =
        primary.failover().switchover().map(s -> Math.min(timeout, s.millis())).orElse(timeout);
    boolean tooLong = deadline.due(ctx.now, since + most + 1);
    return (chosen.isDown() && chosen.link.isSilent()) || tooLong;
  }

  static void abort(Context ctx, WatchedPrimary primary, String event, String why) {
    ctx.announce(Notices.primary(Level.WARNING, event, primary));
    primary.nodes().forEach(node -> node.beingPromoted(false));
    Optional<SwitchoverRequest> switchover = primary.abortFailover();
    primary.observer.aborted(why);
    primary.candidacy.failed(ctx, primary.settings.failoverTimeoutMillis());
    Switchover.failed(ctx, primary, switchover, why);
  }

  /** Aborts a switchover whose pause has expired, and undoes the promotion. */
  static void takeBack(Context ctx, WatchedPrimary primary) {
    if (primary.failover() instanceof AwaitingPromotion a && a.chosen().link.canSend(1)) {
      Repointing.point(ctx, primary, a.chosen(), primary.node().address);
    }
    abort(
        ctx,
        primary,
        "-failover-abort-master-timeout",
        "the pause of writes expired before the promotion was confirmed");
  }

  /** The chosen server has sent INFO. Once it confirms the promotion, the failover cannot abort. */
  public static void reported(Context ctx, WatchedPrimary primary, AwaitingPromotion awaiting) {
    DataNode promoted = awaiting.chosen();
    Optional<Term> led = promoted.info().report().filter(Report::leading).map(Report::promised);
    boolean hasTakenOver =
        awaiting.lead().isPresent()
            ? led.equals(awaiting.lead().map(lead -> lead.view().term()))
            : promoted.role().reported() == Role.PRIMARY && !promoted.isReportOutdated();
    if (!hasTakenOver) {
      return;
    }
    if (promoted == primary.node()) {
      Affirmation.won(ctx, primary, awaiting);
      for (DataNode replica : primary.replicas()) {
        if (replica.info().fencedIn() == awaiting.epoch().value() && !replica.followsPrimary()) {
          Repointing.point(ctx, primary, replica, promoted.address);
        } else {
          Repointing.resume(ctx, replica, promoted.address);
        }
      }
      return;
    }
    if (PlannedFailover.hasLapsed(ctx, primary)) {
      takeBack(ctx, primary);
      return;
    }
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
