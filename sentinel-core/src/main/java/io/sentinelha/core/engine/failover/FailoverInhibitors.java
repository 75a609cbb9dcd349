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
 * Decides whether automatic failover of a master is blocked, for example by a pause or the
 * cooldown. Elections, votes, status and what-if all use this one rule.
 */
public final class FailoverInhibitors {

  private FailoverInhibitors() {}

  /** The reason why automatic failover is blocked; empty if it is not. */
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
        ? Optional.of(
            new Restraint(rested, "failover-cooldown has not passed since the last failover"))
        : Pauses.afterResume(ctx, primary)
            .or(() -> LockedPrimary.kept(ctx, primary))
            .or(() -> LastPrimary.awaited(ctx, primary))
            .or(() -> ReplicatedWrites.postponement(ctx, primary));
  }

  /** Whether a failover that is due is blocked; publishes that once per outage. */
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

  /** The remaining time and the reason, for an event payload. */
  static String words(Context ctx, Restraint restraint) {
    return " for " + (restraint.until() - ctx.now) + " ms reason=\"" + restraint.reason() + "\"";
  }
}
