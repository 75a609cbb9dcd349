package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * The strategy for a lossless group of bundled servers: every failover is a {@link PromiseRound}.
 */
final class ViewChangePromotion implements PromotionStrategy {

  @Override
  public boolean isPossible(EngineContext ctx, MonitoredMaster master) {
    return ServerViews.hasQuorum(master)
        && (SelectionContextFactory.bestReplica(ctx, master).isPresent()
            || DemotedMaster.runsAsReplica(ctx, master));
  }

  @Override
  public void replace(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    askForPromises(ctx, master, stage, Optional.empty());
  }

  @Override
  public void switchTo(
      EngineContext ctx, MonitoredMaster master, Selecting stage, DataNode target) {
    askForPromises(ctx, master, stage, Optional.of(target));
  }

  @Override
  public void keep(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    askForPromises(
        ctx,
        master,
        stage,
        Optional.of(master.node()).filter(node -> node.role.reported == Role.PRIMARY));
  }

  private static void askForPromises(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, Optional<DataNode> wanted) {
    long nonce = 1 + (ctx.random.nextLong() >>> 33);
    master.nodes().forEach(node -> node.task.requestedAt = EngineTime.NEVER);
    master.advance(selecting.toPromising(nonce, ServerViews.members(master), wanted, ctx.now));
  }
}
