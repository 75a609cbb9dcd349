package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** How a leader gets from its election to a promotion. Each kind of {@link Fencing} has one. */
interface PromotionStrategy {

  /** Whether a leader could promote a replica or restore the master now. */
  boolean isPossible(EngineContext ctx, MonitoredMaster master);

  /** Replaces a master that has failed, or that an operator wants replaced at any cost. */
  void replace(EngineContext ctx, MonitoredMaster master, Selecting stage);

  /** Promotes a replica that has all writes of the paused master. */
  void switchTo(EngineContext ctx, MonitoredMaster master, Selecting stage, DataNode target);

  /** Confirms the current master in the new epoch. */
  void keep(EngineContext ctx, MonitoredMaster master, Selecting stage);
}
