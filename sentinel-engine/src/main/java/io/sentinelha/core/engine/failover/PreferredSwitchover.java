package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.PassedOver;
import io.sentinelha.core.engine.model.SelectionContext;
import java.util.Optional;

/**
 * Moves the master to the preferred replica, after a failover has promoted another that had more
 * data. Only that failover's leader does so, and only once, so the role cannot flap.
 */
public record PreferredSwitchover(EngineContext ctx, MonitoredMaster master) {

  /** Notes the replica that would have been chosen if it had had as much data. */
  void chosen(DataNode chosen) {
    master.passedOver =
        master
            .activeFailover()
            .filter(PreferredSwitchover::choosesByData)
            .flatMap(stage ->
                preferredTo(chosen).map(node -> new PassedOver(node.address(), stage.epoch())));
  }

  private static boolean choosesByData(Failover.Active stage) {
    return stage.reason() instanceof FailoverReason.Automatic
        || (stage.reason() instanceof FailoverReason.Forced forced && forced.keep().isEmpty());
  }

  private Optional<NodeSnapshot> preferredTo(DataNode chosen) {
    SelectionContext c = Assessor.assess(ctx, master).selection();
    NodeSnapshot promoted = NodeSnapshots.of(master, chosen);
    // A node that already runs as the master is an operator's or an earlier leader's choice.
    return promoted.isReplica() && chosen != master.node()
        ? ReplicaSelection.preferredTo(promoted, c)
        : Optional.empty();
  }

  public void run() {
    if (master.passedOver.isEmpty() || !master.isIdle()) {
      return;
    }
    PassedOver waiting = master.passedOver.get();
    Optional<DataNode> target = master.replica(waiting.address());
    if (target.isEmpty()
        || !waiting.epoch().equals(master.configEpoch)
        || !waiting.epoch().equals(master.votes.epoch())
        || master.pause.isActive(ctx.now)
        || ctx.isDue(master.movedAt + master.settings().failoverTimeoutMillis())) {
      master.passedOver = Optional.empty();
    } else if (isReady(target.get())) {
      master.passedOver = Optional.empty();
      new Switchover(ctx, master).moveTo(waiting.address(), "the preferred replica has caught up");
    }
  }

  /** A peer that has not learned of the failover could not vote for the switchover. */
  private boolean isReady(DataNode target) {
    return ctx.mayLead()
        && !master.isBusy()
        && target.isReplicaOfMaster()
        && target.info().status().isUp()
        && master.hasMajority(peer -> master.names(peer, master.node()))
        && new Switchover(ctx, master).refusal(Optional.of(target.address)).isEmpty();
  }
}
