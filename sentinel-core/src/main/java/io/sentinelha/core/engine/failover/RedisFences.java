package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeSnapshots;
import java.util.List;
import java.util.Optional;

/**
 * Stops the Redis or Valkey replicas of a lossless group from acknowledging the old master before
 * one of them is chosen. Otherwise WAIT could still succeed there for a write that the chosen one
 * lacks.
 *
 * <p>These servers have no command for that, so a replica is given a master that cannot exist. It
 * keeps its data, replication ID and offset, and every supervisor can see the fence in its INFO.
 */
public record RedisFences(EngineContext ctx, MonitoredMaster master) {

  /** A working leader has reconfigured a fenced replica by then. */
  private static final long LEFT_BEHIND_MILLIS = 1_000;

  /** Whether the node is fenced, so that only an elected leader may give it a master. */
  public boolean holds(DataNode node) {
    return Fencing.of(master) == Fencing.REDIS && NodeSnapshots.of(master, node).isFenced();
  }

  /** Whether the replica has reported, since the election, that it acknowledges nothing. */
  boolean hasStopped(DataNode replica, Selecting selecting) {
    return replica.info().receivedAt() >= selecting.since() && !mayAcknowledge(replica);
  }

  private boolean mayAcknowledge(DataNode replica) {
    // REPLICAOF would end a bundled replica's refusal, which protects its data.
    boolean refusesMaster =
        replica.info().masterLostWrites() || replica.info().refusesEmptyMaster();
    return replica.role.reported == Role.REPLICA && !holds(replica) && !refusesMaster;
  }

  /** Fences the replicas that answer, and returns whether one of them is still awaited. */
  boolean await(Selecting selecting) {
    List<DataNode> awaited =
        RedisQuorum.answering(master).stream().filter(r -> !hasStopped(r, selecting)).toList();
    for (DataNode replica : awaited) {
      if (mayAcknowledge(replica)
          && replica.task.requestedAt < selecting.since()
          && replica.link.canSend(1)) {
        fence(replica);
      }
    }
    return !awaited.isEmpty()
        && !ctx.isDue(selecting.since() + new Candidacy(ctx, master).leaderTimeout() / 2);
  }

  private void fence(DataNode replica) {
    replica.task.requestedAt = ctx.now;
    replica.task.replicaOfTarget =
        Optional.empty(); // A refusal must not repeat an earlier REPLICAOF.
    replica.send(new LinkRequest.ChangeRole(Optional.of(NodeSnapshot.NO_MASTER), Guard.OFF, true));
    replica.requestInfo();
    master.events.publish(EventName.SLAVE_DETACHED, replica);
  }

  /**
   * Re-elects a running master whose replica was left fenced. The leader that fenced it may have
   * saved a promotion, which must be superseded before this master confirms writes again.
   */
  public void run() {
    if (Fencing.of(master) != Fencing.REDIS || !master.isIdle() || master.isDown()) {
      return;
    }
    if (RedisQuorum.answering(master).stream().noneMatch(this::isLeftBehind)) {
      master.electionTimer.cancel();
    } else if (master.node().role.reported == Role.PRIMARY && new Candidacy(ctx, master).isDue(0)) {
      new MasterReelection(ctx, master).start();
    }
  }

  private boolean isLeftBehind(DataNode replica) {
    long since = Math.max(replica.role.followsSince, Math.max(master.movedAt, master.votedAt));
    return holds(replica) && replica.info().receivedAt() > since + LEFT_BEHIND_MILLIS;
  }

  /** Returns the fenced replicas to a master that has just been re-elected. */
  void lift() {
    for (DataNode replica : master.replicas()) {
      if (holds(replica)
          && replica.link.canSend(1)
          && new RoleCommands(ctx, master).replicaOf(replica, master.node())) {
        master.events.publish(EventName.FIX_SLAVE_CONFIG, replica);
      }
    }
  }
}
