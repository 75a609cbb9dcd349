package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/** Asking peers whether they too find a primary down, and, as a candidate, for their vote. */
public final class DownQueries {

  private static final long URGENT_MILLIS = 100;

  /** After this long, agreement is no longer a matter of moments. */
  private static final long URGENCY_LASTS_MILLIS = 10_000;

  /** How soon a peer that asks is asked back. */
  private static final long ASK_BACK_MILLIS = 30;

  private DownQueries() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    boolean isCandidate =
        primary.failover() instanceof Electing electing && electing.asking() != Times.NEVER;
    if (!primary.isDown() && !isCandidate) {
      return;
    }
    long period = period(ctx, primary);
    for (PeerState peerState : primary.peerStates()) {
      peerState.ask(ctx, period, question(ctx, primary, peerState), deadline);
    }
  }

  private static long period(Context ctx, WatchedPrimary primary) {
    long usual = ctx.tuning.of(Period.ASK_PERIOD);
    boolean undecided = !primary.isObjectivelyDown() || primary.failover() instanceof Electing;
    long since =
        primary.isDown() ? primary.node().health().downSince() : primary.failover().since();
    boolean young = ctx.now - since < URGENCY_LASTS_MILLIS;
    return undecided && young ? Math.min(usual, ctx.throttle.stretch(URGENT_MILLIS)) : usual;
  }

  private static Request.IsDown question(Context ctx, WatchedPrimary primary, PeerState peerState) {
    Endpoint address = ctx.spoken(primary.node().address);
    if (primary.failover() instanceof Electing e
        && e.asking() != Times.NEVER
        && !e.ballot().votes().containsKey(peerState.peer.runId)) {
      return new Request.IsDown(
          primary.id,
          address,
          e.epoch().value(),
          Optional.of(ctx.myId),
          peerState.peer.isPlain ? 0 : Electorate.versionOf(ctx.electorate),
          e.forced() && peerState.peer.isOurKind && mayBeRestrained(primary, peerState));
    }
    // What is not on disk is not spoken of.
    long epoch = ctx.durability.saved().currentEpoch().value();
    return new Request.IsDown(primary.id, address, epoch, Optional.empty());
  }

  /** Whether a voter may know of something that keeps failovers from beginning by themselves. */
  private static boolean mayBeRestrained(WatchedPrimary primary, PeerState voter) {
    boolean mayPostpone = voter.saidDown() && !primary.settings.isLossless();
    return mayPostpone
        || primary.pause.stamp() > 0
        || primary.settings.failoverCooldownMillis() > 0;
  }

  /**
   * Somebody asks about this primary, and does so because it finds it down. If agreement is still
   * missing here, that is the moment to ask back, rather than at the next turn.
   */
  static void askBack(Context ctx, WatchedPrimary primary) {
    boolean useful =
        primary.isDown()
            && !primary.isObjectivelyDown()
            && ctx.now - primary.node().health().downSince() < URGENCY_LASTS_MILLIS;
    if (useful) {
      primary.peerStates().stream()
          .filter(o -> !o.saidDown())
          .forEach(o -> o.wantAsk(ctx.now, ASK_BACK_MILLIS));
      primary.touch();
    }
  }
}
