package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.List;
import java.util.Optional;

/**
 * Postpones the failover of a master that the supervisors cannot reach while its replicas still
 * receive its writes: a failover would discard what it acknowledges from then on. Such a write
 * counts as a heartbeat of the master, for at most failover-timeout.
 *
 * <p>The replicas are sampled during the second half of down-after-milliseconds. By then the last
 * writes of a dead master have arrived, and the answer is known when the master is marked as down,
 * so no other failover waits for it.
 */
public final class ReplicatedWrites {

  private static final int SAMPLES_PER_DOWN_AFTER = 5;
  private static final long SHORTEST_PERIOD_MILLIS = 10;
  private static final long LONGEST_PERIOD_MILLIS = 1_000;
  private static final int MOST_REPLICAS_SAMPLED = 10;

  private ReplicatedWrites() {}

  /** Samples the replicas of a silent master. */
  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (!applies(ctx, primary)
        || !deadline.due(ctx.now, suspectedAt(ctx, primary) + ctx.loopLag.lag(ctx.now))) {
      return;
    }
    long share = primary.settings.downAfterMillis() / SAMPLES_PER_DOWN_AFTER;
    long period = Math.max(SHORTEST_PERIOD_MILLIS, Math.min(LONGEST_PERIOD_MILLIS, share));
    for (DataNode replica : connectedReplicas(primary)) {
      replica.askInfo(ctx, ctx.throttle.stretch(period), primary.settings, deadline);
      if (receivesWrites(ctx, replica)) {
        deadline.at(heartbeatExpiresAt(replica));
      }
    }
  }

  /** The postponement with its latest end; empty if there is none. */
  static Optional<Restraint> postponement(Context ctx, WatchedPrimary primary) {
    boolean isWriting =
        primary.isDown()
            && applies(ctx, primary)
            && connectedReplicas(primary).stream().anyMatch(r -> receivesWrites(ctx, r));
    return isWriting
        ? Optional.of(new Restraint(limit(primary), Restraint.REPLICAS_RECEIVE_WRITES))
        : Optional.empty();
  }

  private static boolean applies(Context ctx, WatchedPrimary primary) {
    return primary.node().link.isSilent()
        && primary.settings.postponesOnWrites()
        && !primary.settings.isLossless()
        && (!primary.isDown() || ctx.now < limit(primary));
  }

  private static long limit(WatchedPrimary primary) {
    return primary.node().health().downSince() + primary.settings.failoverTimeoutMillis();
  }

  private static long suspectedAt(Context ctx, WatchedPrimary primary) {
    return ctx.now - primary.node().link.silence(ctx.now) + primary.settings.downAfterMillis() / 2;
  }

  private static List<DataNode> connectedReplicas(WatchedPrimary primary) {
    return primary.replicas().stream()
        .filter(r -> !r.isDown() && r.role().reported() == Role.REPLICA)
        .filter(r -> r.followsPrimary() && r.info().replicationUp())
        .limit(MOST_REPLICAS_SAMPLED)
        .toList();
  }

  private static boolean receivesWrites(Context ctx, DataNode replica) {
    return replica.writes().writtenAfter() >= suspectedAt(ctx, replica.primary)
        && ctx.now < heartbeatExpiresAt(replica);
  }

  private static long heartbeatExpiresAt(DataNode replica) {
    return replica.writes().writtenBy() + replica.primary.settings.downAfterMillis();
  }
}
