package io.sentinelha.core.engine.async;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.EpochTie;
import io.sentinelha.core.engine.failover.KeptNode;
import io.sentinelha.core.engine.failover.ReplicaOfProtocol;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionStrategy;

/** Failover with asynchronous replication, as under Redis Sentinel: no server is fenced. */
public final class AsyncProtocol extends ReplicaOfProtocol {

  public AsyncProtocol(EngineContext ctx, MonitoredMaster master) {
    super(ctx, master);
  }

  @Override
  public void maintain() {
    new EpochTie(ctx, master).run();
  }

  @Override
  public boolean allowsStandby() {
    return true;
  }

  @Override
  public boolean attemptsStopWrites() {
    return false;
  }

  @Override
  public SelectionStrategy strategy() {
    return new AsyncSelectionStrategy(ctx, master);
  }

  @Override
  public void promotionConfirmed(AwaitingPromotion stage) {
    if (stage.chosen() == master.node()) {
      master.node().beingPromoted(false);
      new KeptNode(ctx, master).attachOthers();
    }
  }

  /**
   * A replica that hangs executes the command when it resumes. No other attempt would follow a
   * forced one to take that into account, so it waits, as in Redis Sentinel.
   */
  @Override
  public boolean awaitsSilentReplica(AwaitingPromotion stage) {
    return stage.reason() instanceof FailoverReason.Forced
        && !master.isDown()
        && !stage.chosen().link.isRefused();
  }
}
