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

/** Sends SENTINEL IS-MASTER-DOWN-BY-ADDR to the peers, to collect down reports and votes. */
public final class DownQueries {

  private static final long URGENT_MILLIS = 100;

  /** After this time without agreement, queries slow down to the usual period. */
  private static final long URGENCY_LASTS_MILLIS = 10_000;

  /** The minimum time between queries when a peer's query triggers one. */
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
    // Only a saved epoch may be sent.
    long epoch = ctx.durability.saved().currentEpoch().value();
    return new Request.IsDown(primary.id, address, epoch, Optional.empty());
  }

  /**
   * Whether the voter may be blocking automatic failovers, and so must know that this is forced.
   */
  private static boolean mayBeRestrained(WatchedPrimary primary, PeerState voter) {
    boolean mayPostpone = voter.saidDown() && !primary.settings.isLossless();
    return mayPostpone
        || primary.pause.stamp() > 0
        || primary.settings.failoverCooldownMillis() > 0;
  }

  /**
   * A peer that asks has marked the master as down, so query again now if the quorum is missing.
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
