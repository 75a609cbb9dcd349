package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.FailoverProtocol;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ReleasedNodes;
import java.util.Optional;

/** The steps that protocols share if their servers store no term, and so obey any REPLICAOF. */
public abstract class ReplicaOfProtocol implements FailoverProtocol {

  protected final EngineContext ctx;
  protected final MonitoredMaster master;

  protected ReplicaOfProtocol(EngineContext ctx, MonitoredMaster master) {
    this.ctx = ctx;
    this.master = master;
  }

  @Override
  public void reconcileRoles() {
    new RoleReconciler(ctx, master).run();
  }

  @Override
  public Optional<String> removeReplica(long requestId, Removal removal, Endpoint address) {
    new RemovalHandler(ctx, master).propagate(requestId, removal);
    return Optional.empty();
  }

  @Override
  public long leaderTimeout() {
    return master.settings().failoverTimeoutMillis();
  }

  /** The master of a planned failover still works, so a late promotion must be undone. */
  @Override
  public void promotionFailed(AwaitingPromotion stage) {
    if (stage.planned().isPresent() && stage.chosen().link.canSend(1)) {
      new RoleCommands(ctx, master).replicaOf(stage.chosen(), master.node());
    }
  }

  @Override
  public boolean delaysSync(DataNode node, DataNode target) {
    return new ReleasedNodes(ctx, master).isUnread(node) || answersWithError(node);
  }

  /**
   * A master that answers with an error takes no writes, so its demotion can wait. If the error is
   * a failed save, Redis 7 and later exit on the first write that they receive as a replica.
   */
  private boolean answersWithError(DataNode node) {
    return node.role.reported == Role.PRIMARY && node.link.view().isRefusing(ctx.now);
  }
}
