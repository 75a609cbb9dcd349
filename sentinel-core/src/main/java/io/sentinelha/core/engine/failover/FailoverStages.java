package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.MonitoredMaster;

/**
 * Runs the stages of this supervisor's failover until one has to wait. A stage hands over by a
 * transition of {@link Failover}, so none needs to know the others.
 */
public final class FailoverStages {

  private FailoverStages() {}

  public static void run(EngineContext ctx, MonitoredMaster master) {
    Failover before;
    do {
      before = master.failover();
      step(ctx, master);
    } while (master.failover() != before);
  }

  private static void step(EngineContext ctx, MonitoredMaster master) {
    if (WritePause.hasExpired(ctx, master)) {
      FailoverAbort.undo(ctx, master);
    } else if (master.failover() instanceof Draining draining) {
      MasterDrain.run(ctx, master, draining);
    } else if (master.failover() instanceof Selecting selecting) {
      SelectionStage.run(ctx, master, selecting);
    } else if (master.failover() instanceof Promising promising) {
      PromiseRound.run(ctx, master, promising);
    } else if (master.failover() instanceof SendingPromotion sending) {
      ReplicaPromotion.sendWhenConnected(ctx, master, sending);
    } else if (master.failover() instanceof AwaitingPromotion awaiting) {
      ReplicaPromotion.await(ctx, master, awaiting);
    } else if (master.failover() instanceof Reconfiguring reconfiguring) {
      ReplicaReconfiguration.run(ctx, master, reconfiguring);
    }
  }
}
