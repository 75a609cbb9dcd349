package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeTask.Reconfiguration;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.ReleasedNodes;

/** The last stage of a failover: makes the other nodes replicas of the new master. */
public record ReplicaReconfiguration(EngineContext ctx, MonitoredMaster master) {

  void run(Reconfiguring stage) {
    if (!ctx.durability.isSaved(stage.moved())) {
      return; // Evaluated again after the save.
    }
    boolean timedOut = ctx.isDue(stage.since() + master.settings().failoverTimeoutMillis() + 1);
    if (master.protocol().needsAnotherElection(stage)) {
      endEarly(stage);
      return;
    }
    if (stage.promoted().isDown() && !timedOut) {
      return; // No node can sync from it now. If it stays down, the next failover replaces it.
    }
    if (stage.promoted().role.reported == Role.REPLICA) {
      undone(stage);
      return;
    }
    if (!stage.formerDemoted()) {
      if (awaitsPeers(stage)
          || (!timedOut && !master.protocol().needsTerm() && mayHaveUndone(stage))) {
        return;
      }
      master.observer.saved();
      demoteFormer(stage);
      return; // The stage has changed, so it is evaluated again.
    }
    master.replicas().stream()
        .filter(r -> r.role.reported == Role.REPLICA)
        .forEach(r -> trackProgress(stage, r));
    expire();
    if (hasLostWrites(stage) || stage.promoted().restartTracker.hasRestartedAsSuccessor()) {
      master.scheduleEvaluation(); // The new master may need a failover of its own.
    } else if (timedOut) {
      master.observer.note(
          What.TIME_IS_UP, "", "the remaining replicas are reconfigured without waiting");
      reconfigureRest(stage);
      master.events.publish(EventName.FAILOVER_END_FOR_TIMEOUT);
    } else {
      reconfigureMore(stage);
      if (!isComplete(stage)) {
        return;
      }
    }
    master.events.publish(EventName.FAILOVER_END);
    finish(stage);
  }

  /** Only another election can complete the failover, and that needs this supervisor's vote. */
  public void endEarly(Reconfiguring stage) {
    master.observer.saved();
    master.events.publish(EventName.FAILOVER_END);
    finish(stage);
    master.scheduleEvaluation();
  }

  /**
   * Whether the new master restarted with less data than a replica has. That replica refuses to
   * sync, and another REPLICAOF would erase its data.
   */
  private boolean hasLostWrites(Reconfiguring stage) {
    return master.replicas().stream()
        .anyMatch(
            r -> r.info().masterLostWrites() && r.info().replicatesFrom(stage.promoted().address));
  }

  /**
   * A paused former master is demoted only after all supervisors know the new one. Its clients are
   * disconnected just once, so one that was sent back to it would stay there.
   */
  private boolean awaitsPeers(Reconfiguring stage) {
    return master.hasDrained()
        && !master.peerStates().stream().allMatch(o -> knowsNewMaster(o, stage))
        && !ctx.isDue(stage.since() + Timings.PROPAGATION);
  }

  private boolean knowsNewMaster(PeerState peerState, Reconfiguring stage) {
    return peerState.isDown()
        || (peerState.peer.isSentinelHa
            ? !stage.epoch().isAfter(peerState.configEpoch)
            : ctx.isDue(stage.since() + Timings.REDIS_PROPAGATION));
  }

  /**
   * A supervisor that missed the promotion has made the new master a replica again. The failover
   * ends without reconfiguring any node, which could create a replication cycle, and failure
   * detection takes over. If the node's new master is down, its data is intact and it is promoted
   * again at once.
   */
  private void undone(Reconfiguring stage) {
    DataNode promoted = stage.promoted();
    DemotedMaster demoted = new DemotedMaster(ctx, master);
    boolean restorable =
        master.protocol().mayRestoreMaster()
            && demoted.replicatesFromDownNode(promoted)
            && promoted.link.canSend(1);
    master.observer.saved();
    master.events.publish(EventName.FAILOVER_END_UNDONE);
    finish(stage);
    if (restorable) {
      master.events.publish(EventName.RESTORE_MASTER);
      new RoleCommands(ctx, master).promote(promoted, false);
    }
  }

  /**
   * Demotes the former master first, because every write that it still accepts is lost. If it
   * hangs, it reads the command from its socket when it resumes.
   */
  private void demoteFormer(Reconfiguring stage) {
    DataNode former = master.node();
    if (former.link.canSend(1)
        && new RoleCommands(ctx, master).replicaOf(former, stage.promoted())) {
      master.observer.noteNode(What.FORMER_TOLD, former);
      master.events.demoted(stage.promoted());
    }
    master.advance(stage.withFormerDemoted());
  }

  /** A replica that makes no progress counts as done, so that the others can proceed. */
  private void expire() {
    long timeout = ctx.tuning.of(TunablePeriod.SLAVE_RECONF_TIMEOUT);
    for (DataNode replica : master.replicas()) {
      if (replica.task.reconfiguration == Reconfiguration.SENT
          && ctx.isDue(replica.task.reconfigurationSentAt + timeout + 1)) {
        master.events.publish(EventName.SLAVE_RECONF_SENT_TIMEOUT, replica);
        master.observer.noteNode(What.REPLICA_TIMED_OUT, replica);
        replica.task.reconfiguration = Reconfiguration.DONE;
      }
    }
  }

  private void reconfigureMore(Reconfiguring stage) {
    // After a switchover none needs a full sync, and in a lossless group writes wait for them.
    boolean allAtOnce = stage.planned().isPresent() || master.protocol().writesAwaitReplicas();
    long underWay =
        allAtOnce
            ? Long.MIN_VALUE
            : master.replicas().stream().filter(r -> r.task.reconfiguration.isUnderWay()).count();
    for (DataNode replica : master.replicas()) {
      boolean open =
          isToFollow(replica, stage) && replica.task.reconfiguration == Reconfiguration.NONE;
      if (underWay < master.settings().parallelSyncs()
          && open
          && replica.link.canSend(1)
          && master.protocol().mayAttach(replica)) {
        new RoleCommands(ctx, master).replicaOf(replica, stage.promoted());
        replica.task.reconfiguration = Reconfiguration.SENT;
        replica.task.reconfigurationSentAt = ctx.now;
        master.events.publish(EventName.SLAVE_RECONF_SENT, replica);
        master.observer.noteNode(What.REPLICA_TOLD, replica);
        underWay++;
      }
    }
  }

  private void reconfigureRest(Reconfiguring stage) {
    for (DataNode replica : master.replicas()) {
      boolean isPending =
          isToFollow(replica, stage)
              && (replica.task.reconfiguration == Reconfiguration.NONE
                  || replica.task.reconfiguration == Reconfiguration.IN_PROGRESS);
      if (isPending && replica.link.canSend(1) && master.protocol().mayAttach(replica)) {
        new RoleCommands(ctx, master).replicaOf(replica, stage.promoted());
        master.events.publish(EventName.SLAVE_RECONF_SENT_BE, replica);
        master.observer.noteNode(What.REPLICA_TOLD, replica);
      }
    }
  }

  private boolean isComplete(Reconfiguring stage) {
    return master.replicas().stream()
        .filter(r -> !r.isDown() && r != stage.promoted())
        .filter(r -> isToFollow(r, stage) || new ReleasedNodes(ctx, master).isUnread(r))
        .allMatch(r -> r.task.reconfiguration == Reconfiguration.DONE);
  }

  private boolean isToFollow(DataNode replica, Reconfiguring stage) {
    return replica != stage.promoted()
        && !replica.isAliasOf(stage.promoted())
        && (!master.isDetached(replica) || stage.reason().keep().isPresent())
        && new RoleCommands(ctx, master).maySync(replica, stage.promoted());
  }

  private void finish(Reconfiguring stage) {
    Endpoint from = master.node().address;
    Endpoint to = stage.promoted().address;
    master.events.switched(from, to);
    master.observer.switched(to);
    if (stage.reason().requestId() != FailoverReason.NO_CLIENT) {
      ctx.answer(stage.reason().requestId(), EngineReply.OK); // With few replicas, it is still due.
    }
    master.advance(stage.finish());
    master.moveTo(to);
    master.node().role.wasMaster = true; // It reported the role when it was promoted.
  }

  /** Advances a replica's reconfiguration by its latest INFO. */
  private void trackProgress(Reconfiguring stage, DataNode replica) {
    if (replica.task.reconfiguration == Reconfiguration.SENT
        && replica.info().replicatesFrom(stage.promoted().address)) {
      replica.task.reconfiguration = Reconfiguration.IN_PROGRESS;
      master.events.publish(EventName.SLAVE_RECONF_INPROG, replica);
      master.observer.noteNode(What.REPLICA_FOLLOWS, replica);
    }
    // A standby's replicas cannot connect while its source is down.
    if (replica.task.reconfiguration == Reconfiguration.IN_PROGRESS
        && (replica.info().status().isUp() || master.mode.followsSource())) {
      replica.task.reconfiguration = Reconfiguration.DONE;
      master.events.publish(EventName.SLAVE_RECONF_DONE, replica);
      master.observer.noteNode(What.REPLICA_LINKED, replica);
    }
  }

  /**
   * Whether the leader was stalled for so long that its voters may have re-elected the old master.
   * It then demotes that master only after a majority has adopted the new address.
   */
  private boolean mayHaveUndone(Failover.Reconfiguring stage) {
    boolean isInTime =
        master.votes.epoch().equals(stage.epoch())
            && ctx.now <= master.votedAt + new WritePause(ctx, master).millis() / 2;
    if (master.failover().planned().isEmpty() || isInTime) {
      return false;
    }
    return !master.hasMajority(o -> !o.peer.isSentinelHa || o.configEpoch.equals(stage.epoch()));
  }
}
