package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * The one rule that says whether a failover may begin without an order. It holds for the own
 * candidacy and for votes, and is shown wherever somebody asks what would happen.
 */
public final class FailoverInhibitors {

  private FailoverInhibitors() {}

  /** What keeps failovers from beginning; empty most of the time. */
  public static Optional<Restraint> of(Context ctx, WatchedPrimary primary) {
    long rested = primary.movedAt + primary.settings.failoverCooldownMillis();
    boolean isCooling = primary.movedAt != Times.NEVER && ctx.now < rested;
    if (primary.pause.isActive(ctx.now)) {
      String why = primary.pause.reason();
      return Optional.of(
          new Restraint(
              isCooling ? Math.max(rested, primary.pause.until()) : primary.pause.until(),
              "paused by an operator" + (why.isEmpty() ? "" : ": " + why)));
    }
    return isCooling
        ? Optional.of(new Restraint(rested, "the last failover is younger than failover-cooldown"))
        : Pauses.afterResume(ctx, primary)
            .or(() -> LockedPrimary.kept(ctx, primary))
            .or(() -> LastPrimary.awaited(ctx, primary))
            .or(() -> ReplicatedWrites.postponement(ctx, primary));
  }

  /** Whether a primary that is objectively down must wait; that is told once. */
  static boolean holdBack(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    Optional<Restraint> restraint = of(ctx, primary);
    if (restraint.isPresent()) {
      deadline.at(restraint.get().until());
      if (!primary.isHeldBack) {
        primary.isHeldBack = true;
        primary.observer.heldBack(restraint.get().reason());
        String words = words(ctx, restraint.get());
        ctx.announce(Notices.primary(Level.WARNING, "+failover-held-back", primary, words));
      }
    }
    return restraint.isPresent();
  }

  /** For how long, and why. */
  static String words(Context ctx, Restraint restraint) {
    return " for " + (restraint.until() - ctx.now) + " ms reason=\"" + restraint.reason() + "\"";
  }
}
