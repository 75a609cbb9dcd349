package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Comparator;
import java.util.Optional;

/**
 * The last step of a coordinated failover's drain: another replica replicates from the target
 * before that is promoted. A target that refuses PSYNC would be a master without replicas, and no
 * INFO shows that beforehand. The trial changes neither the master nor the target, so an abort only
 * has to point that replica back.
 */
record SyncTrial(EngineContext ctx, MonitoredMaster master) {

  /** The default repl-backlog-size. A replica that lacks more may need a full sync in any case. */
  private static final long BACKLOG_BYTES = 1 << 20;

  /**
   * Begins the trial if there is another replica, and returns whether it did. In a lossless group,
   * the replicas must stay with the master until they are fenced.
   */
  boolean begin(Draining stage, DataNode target) {
    if (!(stage.reason() instanceof FailoverReason.Coordinated) || master.settings().isLossless()) {
      return false;
    }
    Optional<DataNode> follower =
        master.replicas().stream()
            .filter(r -> r != target && !r.isDown() && r.link.canSend(1))
            .filter(r -> r.followsMaster() && r.info().status().isUp())
            .filter(r -> stage.finalOffset() - r.info().offset() < BACKLOG_BYTES)
            .max(Comparator.comparingLong(r -> r.info().offset()));
    if (follower.isEmpty() || !new RoleCommands(ctx, master).replicaOf(follower.get(), target)) {
      return false;
    }
    master.advance(stage.trying(new Draining.Trial(follower.get(), target), ctx.now));
    return true;
  }

  void await(Draining stage) {
    Draining.Trial trial = stage.trial().orElseThrow();
    DataNode follower = trial.follower();
    WritePause pause = new WritePause(ctx, master);
    long deadline = stage.since() + pause.millis() / 2;
    boolean hasTried = follower.info().replicatesFrom(trial.target().address);
    // A replica that is denied PSYNC falls back to SYNC, whose link is up too, but has no offset.
    boolean isAccepted =
        hasTried
            && follower.info().status().isUp()
            && follower.info().offset() >= stage.finalOffset();
    // A silent replica proves nothing, nor does an INFO from before it had time to connect.
    boolean hasFailed = hasTried && follower.infoRequestedAt() >= deadline;
    if (!pause.holdsSince(stage.since())) {
      abort(follower, EventName.ABORT_MASTER_TIMEOUT, "the pause of writes may have ended");
    } else if (isAccepted || (!hasFailed && ctx.isDue(deadline + pause.millis() / 4))) {
      master.advance(stage.toSelecting(ctx.now));
      pause.send(false);
    } else if (hasFailed) {
      abort(
          follower,
          EventName.ABORT_NO_GOOD_SLAVE,
          ("%s could not resume its replication from %s, so the master stays. See"
                  + " the log of the first, and check that the second accepts its login and PSYNC")
              .formatted(ctx.announced(follower.address), ctx.announced(trial.target().address)));
    }
  }

  private void abort(DataNode follower, EventName event, String why) {
    if (follower.link.canSend(1)) {
      new RoleCommands(ctx, master).replicaOf(follower, master.node());
    }
    new FailoverAbort(ctx, master).abort(event, why);
  }
}
