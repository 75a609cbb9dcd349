package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;

/**
 * Detects that a master which the supervisors cannot reach still takes client writes, because its
 * replicas receive them. A failover would discard what it acknowledges from then on.
 *
 * <p>The replicas are sampled during the second half of down-after-milliseconds. By then the last
 * writes of a dead master have arrived, and the answer is known when the master is marked as down,
 * so no other failover waits for it.
 */
public final class ReplicatedWrites {

  private static final int SAMPLES_PER_DOWN_AFTER = 5;
  private static final long SHORTEST_PERIOD_MILLIS = 10;
  private static final int MAX_REPLICAS_SAMPLED = 10;

  private ReplicatedWrites() {}

  /** Samples the replicas of a silent master. */
  public static void run(EngineContext ctx, MonitoredMaster master) {
    if (!applies(ctx, master) || !ctx.isDue(suspectedAt(ctx, master) + ctx.loopLag.lag(ctx.now))) {
      return;
    }
    long share = master.settings().downAfterMillis() / SAMPLES_PER_DOWN_AFTER;
    long period = Math.max(SHORTEST_PERIOD_MILLIS, Math.min(Timings.WATCH_POLL, share));
    for (DataNode replica : connectedReplicas(master)) {
      replica.pollInfo(ctx.throttle.stretch(period));
      if (receivesWrites(ctx, master, replica)) {
        ctx.wakeAt(heartbeatExpiresAt(master, replica));
      }
    }
  }

  /** Whether clients have written to the master since it fell silent. */
  static boolean areArriving(EngineContext ctx, MonitoredMaster master) {
    return applies(ctx, master)
        && connectedReplicas(master).stream().anyMatch(r -> receivesWrites(ctx, master, r));
  }

  /** A master that answers with an error gives it to its clients too. */
  private static boolean applies(EngineContext ctx, MonitoredMaster master) {
    MonitorLink link = master.node().link;
    return link.isSilent()
        && !link.view().isRefusing(ctx.now)
        && master.settings().postponesOnWrites()
        && !master.settings().isLossless();
  }

  private static long suspectedAt(EngineContext ctx, MonitoredMaster master) {
    return ctx.now - master.node().link.silence(ctx.now) + master.settings().downAfterMillis() / 2;
  }

  private static List<DataNode> connectedReplicas(MonitoredMaster master) {
    return master.replicas().stream()
        .filter(r -> !r.isDown() && r.role.reported == Role.REPLICA)
        .filter(r -> r.followsMaster() && r.info().replicationUp())
        .limit(MAX_REPLICAS_SAMPLED)
        .toList();
  }

  private static boolean receivesWrites(
      EngineContext ctx, MonitoredMaster master, DataNode replica) {
    return replica.writes().writtenAfter() >= suspectedAt(ctx, master)
        && ctx.now < heartbeatExpiresAt(master, replica);
  }

  private static long heartbeatExpiresAt(MonitoredMaster master, DataNode replica) {
    return replica.writes().writtenBy() + master.settings().downAfterMillis();
  }
}
