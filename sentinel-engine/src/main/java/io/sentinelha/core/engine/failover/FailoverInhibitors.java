package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.RestraintKind;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PollIntervals;
import java.util.Optional;

/**
 * Decides whether automatic failover of a master is blocked, for example by a pause or the
 * cooldown. Elections, votes, status and what-if all use this one rule.
 */
public record FailoverInhibitors(EngineContext ctx, MonitoredMaster master) {

  /** The reason why automatic failover is blocked; empty if it is not. */
  public Optional<Restraint> restraint() {
    long cooldownEnd = master.movedAt + master.settings().failoverCooldownMillis();
    boolean isCooling = master.movedAt != EngineTime.NEVER && ctx.now < cooldownEnd;
    if (master.pause.isActive(ctx.now)) {
      String why = master.pause.reason();
      return Optional.of(
          new Restraint(
              RestraintKind.PAUSE,
              isCooling ? Math.max(cooldownEnd, master.pause.until()) : master.pause.until(),
              why.isEmpty() ? "" : ": " + why));
    }
    return isCooling
        ? Optional.of(new Restraint(RestraintKind.COOLDOWN, cooldownEnd, ""))
        : afterResume().or(() -> new FailoverDelay(ctx, master).restraint());
  }

  /** Whether a failover that is due is blocked; publishes that once while the quorum agrees. */
  boolean blocksNow() {
    new FailoverDelay(ctx, master).startClock();
    Optional<Restraint> restraint = restraint();
    if (restraint.isPresent()) {
      ctx.wakeAt(restraint.get().until());
      master.electionTimer
          .blocked(); // The backoff of earlier attempts must not outlast the restraint.
      if (master.outage().holdBack()) {
        master.observer.blocked(restraint.get().reason());
        String details =
            details(restraint.get())
                + " command="
                + TextValidator.quoted(
                    "sentinel " + restraint.get().subcommand() + " " + master.name);
        master.events.publish(EventName.FAILOVER_HELD_BACK, details);
      }
    }
    return restraint.isPresent();
  }

  /** The remaining time and the reason, for an event payload. */
  String details(Restraint restraint) {
    return " for "
        + restraint.millisLeft(ctx.now)
        + " ms reason="
        + TextValidator.quoted(restraint.reason());
  }

  /**
   * An operator may allow failovers right after starting the master, before this supervisor has
   * reconnected to it. So the failover waits for one more attempt to connect.
   */
  private Optional<Restraint> afterResume() {
    return master.isDown() && mayNotHaveReconnected()
        ? Optional.of(new Restraint(RestraintKind.JUST_RESUMED, reconnectedBy(), ""))
        : Optional.empty();
  }

  private boolean mayNotHaveReconnected() {
    return master.resumedAt != EngineTime.NEVER && ctx.now < reconnectedBy();
  }

  private long reconnectedBy() {
    return master.resumedAt
        + 2 * PollIntervals.reconnect(ctx, master.settings().downAfterMillis(), 0);
  }
}
