package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;

/**
 * How long a leader gets for a step. The time from the last vote to its configuration shows how
 * slow the group is. With fixed times, the leaders of a slow group would interrupt each other for
 * ever, and attach no server.
 */
record LeaderPace(EngineContext ctx, MonitoredMaster master) {

  private static final int MARGIN = 3;

  /** This supervisor has made or adopted a configuration. */
  void configured() {
    boolean hasVoted = master.votedAt > Math.max(master.stock.configuredAt(), ctx.now - timeout());
    master.stock.configured(ctx.now, hasVoted ? ctx.now - master.votedAt : 0);
  }

  /** The usual time, or more if the group has just been slow. */
  long atLeast(long usualMillis) {
    return master.stock.configuredAt() > ctx.now - timeout()
        ? Math.max(usualMillis, Math.min(MARGIN * master.stock.attemptMillis(), timeout()))
        : usualMillis;
  }

  private long timeout() {
    return master.settings().failoverTimeoutMillis();
  }
}
