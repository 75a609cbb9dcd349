package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.DemotedMaster;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionStrategy;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Successor;
import java.util.List;
import java.util.Optional;

/** Hands the choice over to the {@link FenceStage}, unless the master is the only known server. */
record StockSelectionStrategy(EngineContext ctx, MonitoredMaster master)
    implements SelectionStrategy {

  /**
   * Fences are worth an election of their own: they keep a replica from copying an emptied master.
   */
  @Override
  public boolean isPossible() {
    Decision decision = new Successor(new Forecast(ctx, master).facts()).decide();
    return decision instanceof Decision.Promote
        || decision instanceof Decision.Copy
        || new Forecast(ctx, master)
            .toFence().stream().anyMatch(new Fences(ctx, master)::isUnfenced);
  }

  /** An operator may also give a master without a role its role back. */
  @Override
  public boolean isPossibleByForce() {
    return new DemotedMaster(ctx, master).canBeForced()
        || new Assessor(ctx, master).bestIfForced().isPresent()
        || (master.node().isFenced() && master.answers());
  }

  @Override
  public Optional<String> whyForceWouldGuess() {
    return isMasterWorking()
        ? Optional.empty()
        : new Verdicts(ctx, master).unordered(new Forecast(ctx, master).facts());
  }

  private boolean isMasterWorking() {
    return !master.isDown() && !master.node().isFenced();
  }

  @Override
  public void promoteKept(Selecting stage, DataNode kept) {
    fenceStage().begin(stage, Optional.of(kept));
  }

  @Override
  public void replace(Selecting stage) {
    Optional<DataNode> best = Assessor.assess(ctx, master).best();
    if (!master.replicas().isEmpty() && !(stage.forced() && isMasterWorking())) {
      fenceStage().begin(stage, Optional.empty());
    } else if (best.isPresent() && stage.reason().mustCatchUp()) {
      switchTo(stage, best.get());
    } else if (best.isPresent()) {
      fenceStage().begin(stage, best);
    } else if (stage.acceptsLoss() || !master.node().isFenced()) {
      new ReplicaPromotion(ctx, master).abortWithoutReplica(stage);
    } else {
      new FailoverAbort(ctx, master)
          .abortAsUnsafe(
              "the master has no role, and no replica is known with which to compare its data");
    }
  }

  /** A switchover that could not end with a proof is refused before any server is fenced. */
  @Override
  public void switchTo(Selecting stage, DataNode target) {
    if (target.file.awaitsRewrite()) {
      // Writes are paused, so only a short rewrite is awaited.
      if (ctx.isDue(stage.since() + Timings.WATCH_POLL)) {
        new FailoverAbort(ctx, master)
            .abortAsUnsafe(
                ctx.announced(target.address)
                    + " has yet to rewrite its append-only file: try again when that has ended");
      }
    } else if (new Forecast(ctx, master)
        .isProven(new Fences(ctx, master).answering(), List.of(target))) {
      fenceStage().begin(stage, Optional.of(target));
    } else if (ctx.isDue(stage.since() + Timings.STREAM_END)) {
      new FailoverAbort(ctx, master)
          .abortAsUnsafe("the replica could not be shown to have every acknowledged write");
    }
  }

  @Override
  public void keep(Selecting stage) {
    fenceStage().begin(stage, Optional.empty());
  }

  private FenceStage fenceStage() {
    return new FenceStage(ctx, master);
  }
}
