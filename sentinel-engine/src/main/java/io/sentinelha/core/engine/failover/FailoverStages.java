package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.MonitoredMaster;

/**
 * Runs the stages of this supervisor's failover until one has to wait. A stage hands over by a
 * transition of {@link Failover}, so none needs to know the others.
 */
public record FailoverStages(EngineContext ctx, MonitoredMaster master, ModeSteps mode) {

  @SuppressWarnings("ReferenceEquality") // Each step makes a new state, which may be an equal one.
  public void run() {
    Failover before;
    do {
      before = master.failover();
      step();
    } while (master.failover() != before);
  }

  private void step() {
    if (new WritePause(ctx, master).hasExpired()) {
      new FailoverAbort(ctx, master).undo();
      return;
    }
    Failover stage = master.failover();
    switch (stage) {
      case Draining draining -> new MasterDrain(ctx, master).run(draining);
      case Selecting selecting -> new SelectionStage(ctx, master).run(selecting, mode);
      case SendingPromotion sending -> new ReplicaPromotion(ctx, master).sendWhenConnected(sending);
      case AwaitingPromotion awaiting -> new ReplicaPromotion(ctx, master).await(awaiting);
      case Reconfiguring reconfiguring ->
          new ReplicaReconfiguration(ctx, master).run(reconfiguring);
      case Failover.FencingServers _, Failover.Promising _, Failover.Committing _ ->
          master.protocolListeners().forEach(listener -> listener.runStage(stage));
      case Failover.Idle _, Failover.Electing _ -> {}
    }
  }
}
