package io.sentinelha.core.engine.async;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.DemotedMaster;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.FailoverDelay;
import io.sentinelha.core.engine.failover.KeptNode;
import io.sentinelha.core.engine.failover.MasterReelection;
import io.sentinelha.core.engine.failover.ReplicaData;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.model.Assessment;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.SelectionStrategy;
import io.sentinelha.core.engine.model.WaitReason;
import java.util.Optional;

/** The strategy for asynchronous replication, as with Redis Sentinel. */
final class AsyncSelectionStrategy implements SelectionStrategy {
  private final EngineContext ctx;
  private final MonitoredMaster master;

  AsyncSelectionStrategy(EngineContext ctx, MonitoredMaster master) {
    this.ctx = ctx;
    this.master = master;
  }

  @Override
  public boolean isPossible() {
    return new DemotedMaster(ctx, master).canBeRestored()
        || Assessor.assess(ctx, master).best().isPresent();
  }

  @Override
  public boolean isPossibleByForce() {
    return new DemotedMaster(ctx, master).canBeForced()
        || new Assessor(ctx, master).bestIfForced().isPresent();
  }

  @Override
  public void switchTo(Selecting stage, DataNode target) {
    new ReplicaPromotion(ctx, master).begin(stage, target);
  }

  /** A master that has its role needs no command, which would disconnect its clients. */
  @Override
  public void promoteKept(Selecting stage, DataNode kept) {
    new KeptNode(ctx, master).record(kept);
    if (kept == master.node() && kept.countsAsMaster()) {
      new MasterReelection(ctx, master).won(stage);
      new KeptNode(ctx, master).attachOthers();
    } else {
      new ReplicaPromotion(ctx, master).begin(stage, kept);
    }
  }

  @Override
  public void keep(Selecting stage) {
    new MasterReelection(ctx, master).won(stage);
  }

  /** Promotes the best replica, waits for fresher INFO, or aborts the attempt. */
  @Override
  public void replace(Selecting selecting) {
    Assessment group = Assessor.assess(ctx, master);
    SelectionContext selection = group.selection();
    if (SelectionDelay.awaitsFreshInfo(ctx, selecting, selection, master.node().link.isRefused())) {
      return;
    }
    Optional<DataNode> best = group.best();
    if (prefersMaster(selecting, selection)) {
      new ReplicaPromotion(ctx, master)
          .restore("the demoted master still has its data and is promoted again");
      return;
    }
    // A reason to wait can arise after the election, as when the first replica returns just now.
    new FailoverDelay(ctx, master).startClock();
    Optional<Restraint> wait = new FailoverDelay(ctx, master).restraint();
    if (!selecting.forced() && wait.isPresent()) {
      new FailoverAbort(ctx, master).abort(EventName.ABORT_NO_GOOD_SLAVE, wait.get().reason());
      return;
    }
    master.observer.replicasRanked(ReplicaSelection.verdicts(selection.replicas(), selection));
    if (best.isEmpty()) {
      new ReplicaPromotion(ctx, master).abortWithoutReplica(selecting);
    } else {
      announceRisk(selecting, best.get(), group);
      new ReplicaPromotion(ctx, master).begin(selecting, best.get());
    }
  }

  /** Whether the master was demoted by mistake, and has better data than any replica. */
  private boolean prefersMaster(Selecting selecting, SelectionContext c) {
    if (master.electionTimer.failures() > 0 || !new DemotedMaster(ctx, master).canBeRestored()) {
      return false;
    }
    return (!selecting.forced()
            && new DemotedMaster(ctx, master).replicatesFromDownNode(master.node()))
        || ReplicaSelection.best(c.replicas(), c)
            .filter(best ->
                ReplicaData.doubt(best, c) != ReplicaData.Doubt.NONE
                    || (best.isReplica()
                        && !selecting.forced()
                        && DataOrder.of(best.data(), c.master().data()).isLess()))
            .isPresent();
  }

  /** Publishes and records what the deadline or an operator gives up. */
  private void announceRisk(Selecting selecting, DataNode chosen, Assessment group) {
    SelectionContext c = group.selection();
    NodeSnapshot replica = NodeSnapshots.of(master, chosen);
    Optional<String> doubt =
        group.hasLostData() ? Optional.empty() : ReplicaSelection.eligibility(replica, c).doubt();
    Optional<String> ofReplica = ReplicaSelection.overridden(replica, c).or(() -> doubt);
    Optional<String> why =
        group
            .reasonToWait()
            .map(WaitReason::text)
            .or(() -> ofReplica.map(r -> ctx.announced(chosen.address) + ": " + r));
    if (why.isPresent() && (selecting.forced() || master.wasDelayed())) {
      String by = selecting.forced() ? "an operator" : "max-failover-delay";
      master.observer.assessed(
          "writes may be lost, because " + by + " overrode this: " + why.get());
      master.events.publish(
          EventName.FAILOVER_OVERRIDES,
          " by=" + TextValidator.quoted(by) + " reason=" + TextValidator.quoted(why.get()));
    }
  }
}
