package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Successor;
import java.util.List;

/** What a leader would find if it fenced the servers now. */
record Forecast(EngineContext ctx, MonitoredMaster master) {

  /** The facts that a leader would have now, by the last INFO replies. */
  Facts facts() {
    return group().of(toFence(), group().eligible());
  }

  /**
   * The servers that a failover fences. A master that has all its data keeps its role and its
   * readers, unless it is isolated and the replicas have no proof.
   */
  List<DataNode> toFence() {
    boolean isIntact =
        master.node().countsAsMaster() && new Witnesses(master).isWitness(master.node());
    List<DataNode> replicas = new Fences(ctx, master).answeringReplicas();
    return isIntact && (!master.isIsolated() || isProven(replicas, group().eligible()))
        ? replicas
        : new Fences(ctx, master).answering();
  }

  boolean isProven(List<DataNode> fenced, List<DataNode> eligible) {
    return new Successor(group().of(fenced, eligible)).decide() instanceof Decision.Promote;
  }

  private GroupFacts group() {
    return new GroupFacts(ctx, master);
  }
}
