package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.WaitReason;
import java.util.Optional;

/**
 * The waits that protect data, and their common deadline. A failover waits only while that can
 * help, and for max-failover-delay in all, counted from when the first wait held it back.
 */
public record FailoverDelay(EngineContext ctx, MonitoredMaster master) {

  /** The wait that holds back the failover now; empty if there is none, or its time is up. */
  public Optional<Restraint> restraint() {
    if (!master.wasDelayed()) {
      return Optional.empty();
    }
    long until = master.outage().delayedSince() + master.settings().maxFailoverDelayMillis();
    return ctx.now < until ? reason().map(why -> why.until(until)) : Optional.empty();
  }

  /**
   * Starts the clock if a wait holds back a failover that is due, by this supervisor's count or a
   * candidate's. Without an eligible replica there is nothing to hold back, so no time is used up.
   */
  public void startClock() {
    if (!master.wasDelayed()
        && reason().isPresent()
        && Assessor.assess(ctx, master).best().isPresent()) {
      master.outage().beginDelay(ctx.now);
    }
  }

  private Optional<WaitReason> reason() {
    return master.isDown() ? Assessor.assess(ctx, master).reasonToWait() : Optional.empty();
  }
}
