package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;

/**
 * Detects that a master which the supervisors cannot reach or log in to still takes client writes,
 * because its replicas receive them. A failover would discard what it acknowledges from then on.
 *
 * <p>The replicas are sampled during the second half of down-after-milliseconds. By then the last
 * writes of a dead master have arrived, and the answer is known when the master is marked as down,
 * so no other failover waits for it.
 */
public record ReplicatedWrites(EngineContext ctx, MonitoredMaster master) {

  private static final int SAMPLES_PER_DOWN_AFTER = 5;
  private static final long SHORTEST_PERIOD_MILLIS = 10;
  private static final int MAX_REPLICAS_SAMPLED = 10;

  /** Samples the replicas of a silent master. */
  public void run() {
    if (!applies() || !ctx.isDue(suspectedAt() + ctx.loopLag.lag(ctx.now))) {
      return;
    }
    long share = master.settings().downAfterMillis() / SAMPLES_PER_DOWN_AFTER;
    long period = Math.max(SHORTEST_PERIOD_MILLIS, Math.min(Timings.WATCH_POLL, share));
    for (DataNode replica : connectedReplicas()) {
      replica.pollInfo(ctx.throttle.stretch(period));
      if (receivesWrites(replica)) {
        ctx.wakeAt(heartbeatExpiresAt(replica));
      }
    }
  }

  /** Whether clients have written to the master since it fell silent. */
  boolean areArriving() {
    return applies()
        && connectedReplicas().stream().anyMatch(r -> receivesWrites(r) && !isCatchingUp(r));
  }

  /** Whether another replica already had its last write, which may then be of any age. */
  private boolean isCatchingUp(DataNode replica) {
    return connectedReplicas().stream()
        .anyMatch(other ->
            other.info().offset() > replica.info().offset()
                && other.writes().movedBy() < replica.writes().writtenBy());
  }

  /** A master that answers with an error gives it to its clients too, unless it is a login's. */
  private boolean applies() {
    MonitorLink link = master.node().link;
    return link.isSilent()
        && (!link.view().isRefusing(ctx.now) || link.isAuthRejected())
        && master.settings().postponesOnWrites()
        && !master.settings().isLossless();
  }

  private long suspectedAt() {
    return ctx.now - master.node().link.silence(ctx.now) + master.settings().downAfterMillis() / 2;
  }

  private List<DataNode> connectedReplicas() {
    return master.replicas().stream()
        .filter(r -> !r.isDown() && r.role.reported == Role.REPLICA)
        .filter(r -> r.followsMaster() && r.info().status().isUp())
        .limit(MAX_REPLICAS_SAMPLED)
        .toList();
  }

  private boolean receivesWrites(DataNode replica) {
    return replica.writes().writtenAfter() >= suspectedAt()
        && ctx.now < heartbeatExpiresAt(replica);
  }

  private long heartbeatExpiresAt(DataNode replica) {
    return replica.writes().writtenBy() + master.settings().downAfterMillis();
  }
}
