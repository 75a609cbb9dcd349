package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.DemotedMaster;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionStrategy;
import java.util.Optional;

/**
 * The strategy for a lossless group of bundled servers: every failover is a {@link PromiseRound}.
 */
record BundledSelectionStrategy(EngineContext ctx, MonitoredMaster master)
    implements SelectionStrategy {

  @Override
  public boolean isPossible() {
    return ServerViews.hasQuorum(master)
        && (Assessor.assess(ctx, master).best().isPresent()
            || new DemotedMaster(ctx, master).runsAsReplica());
  }

  @Override
  public boolean isPossibleByForce() {
    return new Assessor(ctx, master).bestIfForced().isPresent();
  }

  @Override
  public void replace(Selecting stage) {
    askForPromises(stage, Optional.empty());
  }

  @Override
  public void switchTo(Selecting stage, DataNode target) {
    askForPromises(stage, Optional.of(target));
  }

  @Override
  public void promoteKept(Selecting stage, DataNode kept) {
    askForPromises(stage, Optional.of(kept));
  }

  @Override
  public void keep(Selecting stage) {
    askForPromises(
        stage, Optional.of(master.node()).filter(node -> node.role.reported == Role.PRIMARY));
  }

  private void askForPromises(Selecting selecting, Optional<DataNode> wanted) {
    long nonce = 1 + (ctx.random.nextLong() >>> 33);
    master.nodes().forEach(node -> node.task.requestedAt = EngineTime.NEVER);
    master.advance(selecting.toPromising(nonce, ServerViews.knownServers(master), wanted, ctx.now));
  }
}
