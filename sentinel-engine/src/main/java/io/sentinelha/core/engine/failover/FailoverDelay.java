package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.WaitReason;
import java.util.Optional;

/**
 * The waits that protect data, and their common deadline. A failover waits only while that can
 * help, and for max-failover-delay in all, counted from when the first wait held it back. That time
 * is for a master that may have failed, so none of it is used up while the master takes writes.
 */
public record FailoverDelay(EngineContext ctx, MonitoredMaster master) {

  /** The wait that holds back the failover now; empty if there is none, or its time is up. */
  public Optional<Restraint> restraint() {
    long limit = master.settings().maxFailoverDelayMillis();
    if (!master.wasDelayed() || limit == 0) {
      return Optional.empty();
    }
    long deadline = master.outage().delayedSince() + limit;
    return reason()
        .map(why -> why.until(why.expires() ? deadline : Restraint.NO_DEADLINE))
        .filter(wait -> ctx.now < wait.until());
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
    } else if (master.wasDelayed() && reason().filter(why -> !why.expires()).isPresent()) {
      master.outage().beginDelay(ctx.now);
    }
  }

  private Optional<WaitReason> reason() {
    return master.isDown() ? Assessor.assess(ctx, master).reasonToWait() : Optional.empty();
  }
}
