package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * A planned failover of a healthy master. Its leader is elected as usual, so that two cannot run at
 * once; then writes pause, the replica catches up and is promoted. Any failure before the promotion
 * resumes writes on the old master.
 */
public final class Switchover {

  /** How long it may take when no operator gave a timeout. */
  private static final long UNATTENDED_MILLIS = 5_000;

  private Switchover() {}

  /** Starts a switchover for an operator. No failover may be in progress. */
  public static void begin(Context ctx, WatchedPrimary primary, Event.Switchover order) {
    Optional<Endpoint> to = order.to().map(primary::known);
    Optional<String> objection = objection(ctx, primary, to);
    if (objection.isPresent()) {
      ctx.answer(order.requestId(), new Reply.Refused(objection.get()));
      return;
    }
    String wanted = to.map(t -> " to " + Notices.words(ctx.spoken(t))).orElse("");
    begin(ctx, primary, order.requestId(), to, order.timeoutMillis(), wanted);
  }

  /** Starts a switchover for a master that is shutting down. No failover may be in progress. */
  public static void relieve(Context ctx, WatchedPrimary primary) {
    Optional<String> objection =
        primary.pause.isActive(ctx.now)
            ? Optional.of("failovers are paused, so it stays the master")
            : objection(ctx, primary, Optional.empty());
    if (objection.isPresent()) {
      aborted(ctx, primary, objection.get());
      return;
    }
    primary.node().hello.want(); // Without a hello, the master asks the next supervisor.
    begin(
        ctx, primary, 0, Optional.empty(), UNATTENDED_MILLIS, " reason=\"the master is stopping\"");
  }

  /** Starts the switchover of a {@link Failback}, which has already checked the target. */
  static void failBack(Context ctx, WatchedPrimary primary, DataNode to) {
    String words = " to " + Notices.words(ctx.spoken(to.address)) + " reason=\"failback\"";
    begin(ctx, primary, 0, Optional.of(to.address), UNATTENDED_MILLIS, words);
  }

  private static void begin(
      Context ctx,
      WatchedPrimary primary,
      long requestId,
      Optional<Endpoint> to,
      long millis,
      String words) {

    ctx.announce(Notices.primary(Level.WARNING, "+switchover", primary, words));
    Election.stand(ctx, primary, new SwitchoverRequest(requestId, to, ctx.now + millis, millis));
    primary.touch();
  }

  static Optional<String> objection(Context ctx, WatchedPrimary primary, Optional<Endpoint> to) {
    if (ctx.tilt.isActive()) {
      return Optional.of(
          "TILT This supervisor is in tilt mode after a stall: send the command to"
              + " another one");
    }
    if (ServerViews.mode(primary) != ServerViews.Mode.NONE
        && !isOutOfReach(primary)
        && !ServerViews.hasQuorum(primary)) {
      return Optional.of("NOGOODSLAVE Too few servers answer to prove that no write would be lost");
    }
    if (IsolatedMaster.isConfirmed(primary)) {
      return Optional.of(
          "NOGOODPRIMARY No replica can reach the master to get its last writes: 'sentinel failover' replaces it without them");
    }
    if (isOutOfReach(primary)) {
      return Optional.of("NOGOODPRIMARY The master cannot be reached, so writes cannot pause");
    }
    SelectionContext selection = Situation.of(ctx, primary);
    if (to.isEmpty()) {
      return Situation.bestReplica(ctx, primary).isPresent()
          ? Optional.empty()
          : Optional.of("NOGOODSLAVE No suitable replica to promote");
    }
    Optional<DataNode> wanted = primary.replica(to.get());
    if (wanted.isEmpty()) {
      return Optional.of("NOGOODSLAVE " + to.get() + " is not a replica of this master");
    }
    return ReplicaSelection.whyIneligible(NodeReport.of(wanted.get()).asRequested(), selection)
        .map(why -> "NOGOODSLAVE " + to.get() + " cannot be promoted: " + why);
  }

  private static boolean isOutOfReach(WatchedPrimary primary) {
    return primary.isDown() || !primary.node().link.canSend(1);
  }

  /** The replica to promote: the requested one, or else the best. */
  static Optional<DataNode> target(Context ctx, WatchedPrimary primary) {
    SelectionContext selection = Situation.of(ctx, primary);
    Optional<Endpoint> to = primary.failover().switchover().flatMap(SwitchoverRequest::to);
    return to.isEmpty()
        ? Situation.bestReplica(ctx, primary)
        : to.flatMap(primary::replica)
            .filter(r -> ReplicaSelection.isEligible(NodeReport.of(r), selection));
  }

  /** Replies to the waiting client, and aborts at the deadline so that writes resume. */
  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.failover().switchover().isEmpty()) {
      return;
    }
    SwitchoverRequest order = primary.failover().switchover().get();
    Failover stage = primary.failover();
    if (stage instanceof Failover.Idle interrupted) {
      primary.advance(interrupted.withoutSwitchover());
      failed(ctx, primary, interrupted.switchover(), "another failover or a reset interrupted it");
    } else if (stage instanceof Reconfiguring r && r.formerDemoted() && order.requestId() != 0) {
      ctx.answer(order.requestId(), Reply.OK);
      primary.advance(r.withSwitchoverAnswered());
    } else if (mayGoBack(stage) && deadline.due(ctx.now, order.until())) {
      Promotion.abort(
          ctx,
          primary,
          "-failover-abort-master-timeout",
          stage instanceof Electing
              ? "no majority agreed in time"
              : "the replica did not catch up in time");
    }
  }

  /** Replies to the client if that is still due: with few replicas, the failover ends first. */
  static void ended(Context ctx, Reconfiguring stage) {
    long requestId = stage.switchover().map(SwitchoverRequest::requestId).orElse(0L);
    if (requestId != 0) {
      ctx.answer(requestId, Reply.OK);
    }
  }

  private static boolean mayGoBack(Failover stage) {
    return stage instanceof Electing
        || stage instanceof Selecting
        || stage instanceof SendingPromotion;
  }

  /** If the failover that has ended was a switchover, resumes writes and reports the failure. */
  static void failed(
      Context ctx, WatchedPrimary primary, Optional<SwitchoverRequest> ended, String why) {
    if (ended.isPresent() && !Affirmation.isMeant(primary, ended)) {
      long requestId = ended.get().requestId();
      PlannedFailover.stop(ctx, primary);
      primary.candidacy.crisisOver(); // No backoff if the master fails now.
      if (requestId != 0) {
        String since =
            isOutOfReach(primary)
                ? "the master does not answer"
                : "the master still accepts writes";
        ctx.answer(requestId, new Reply.Refused("ABORTED " + why + "; " + since));
      }
      aborted(ctx, primary, why);
    }
  }

  private static void aborted(Context ctx, WatchedPrimary primary, String why) {
    ctx.announce(
        Notices.primary(Level.WARNING, "-switchover-abort", primary, " reason=\"" + why + "\""));
  }
}
