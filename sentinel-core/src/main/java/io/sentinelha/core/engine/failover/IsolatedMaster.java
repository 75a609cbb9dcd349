package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteRefusal;
import io.sentinelha.quorum.view.Report;
import java.util.List;

/**
 * Detects a guarded master that answers the supervisors but refuses all writes, because none of its
 * healthy replicas can replicate from it. It is marked as down if a failover would restore writes.
 *
 * <p>Only replicas that have replicated from this master count. If the replicas cannot reach the
 * new master either, none of them counts for it, so the role does not move back and forth.
 */
public final class IsolatedMaster {

  private static final long INFO_PERIOD_MILLIS = 1_000;
  private static final long INFO_VALID_MILLIS = 2_500;

  /** Replicas reconnect and acknowledge once a second. Longer than an INFO reply is valid. */
  private static final long SHORTEST_ISOLATION_MILLIS = 3_000;

  /** The master counts lag in whole seconds, once a second, and is polled once a second. */
  private static final long REFUSAL_SEEN_WITHIN_MILLIS = 3_000;

  private IsolatedMaster() {}

  /** Polls the replicas of a master that refuses writes, and notes since when it is isolated. */
  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    WriteRefusal refusal = primary.writeRefusal;
    boolean isIsolated = false;
    if (refusesWrites(primary)) {
      primary
          .replicas()
          .forEach(r -> r.askInfo(ctx, INFO_PERIOD_MILLIS, primary.settings, deadline));
      isIsolated =
          isResponsive(ctx, primary.node())
              && primary.replicas().stream().noneMatch(r -> isSynchronizing(ctx, r))
              && !healthyReplicas(ctx, primary).isEmpty();
    }
    if (isIsolated != (refusal.isolatedSince() != Times.NEVER)) {
      primary.writeRefusal = refusal.withIsolatedSince(isIsolated ? ctx.now : Times.NEVER);
    }
  }

  /** Whether the master is to be marked as down. While it is not, clients can still read there. */
  public static boolean needsFailover(Context ctx, WatchedPrimary primary) {
    if (!isConfirmed(primary)) {
      return false;
    }
    if (primary.isDown() && !primary.isIdle()) {
      return true; // The promotion takes a replica out of the count.
    }
    List<DataNode> healthy = healthyReplicas(ctx, primary);
    // One is promoted, and the others must satisfy its guard.
    return healthy.size() > primary.settings.enforcedGuard().minReplicas()
        && Times.passed(ctx.now, primary.movedAt, primary.settings.failoverTimeoutMillis())
        && (primary.isDown() || canBegin(ctx, primary, healthy));
  }

  /**
   * Not checked once the master is down: the result depends on that, so the two could oscillate.
   */
  private static boolean canBegin(Context ctx, WatchedPrimary primary, List<DataNode> healthy) {
    return FailoverInhibitors.of(ctx, primary).isEmpty()
        && Situation.bestReplica(ctx, primary).filter(healthy::contains).isPresent();
  }

  /** Whether the master still had no good replica after a whole down-after of isolation. */
  static boolean isConfirmed(WatchedPrimary primary) {
    long since = primary.writeRefusal.isolatedSince();
    long needed = Math.max(SHORTEST_ISOLATION_MILLIS, primary.settings.downAfterMillis());
    return since != Times.NEVER && primary.node().info().receivedAt() >= since + needed;
  }

  /**
   * For how long a replica may have been disconnected without missing more writes than the guard
   * allows; 0 unless the master refuses writes.
   */
  static long excusedMillis(Context ctx, WatchedPrimary primary) {
    long lag = 1_000L * primary.settings.enforcedGuard().maxLagSeconds();
    return refusesWrites(primary)
        ? ctx.now - primary.writeRefusal.since() + lag + REFUSAL_SEEN_WITHIN_MILLIS
        : 0;
  }

  /**
   * A lossless master that leads no term refuses writes for that reason; see {@link ViewUpkeep}.
   */
  private static boolean refusesWrites(WatchedPrimary primary) {
    return primary.writeRefusal.isActive()
        && primary.settings.enforcedGuard().isOn()
        && primary.node().role().reported() == Role.PRIMARY
        && (ServerViews.mode(primary) == ServerViews.Mode.NONE
            || primary.node().info().report().filter(Report::leading).isPresent());
  }

  private static boolean isResponsive(Context ctx, DataNode node) {
    return node.link.isOpen() && node.hasInfoSince(ctx.now, INFO_VALID_MILLIS);
  }

  /** The master lists a replica during its full sync, after which writes resume. */
  private static boolean isSynchronizing(Context ctx, DataNode replica) {
    return isResponsive(ctx, replica)
        && !replica.info().replicationUp()
        && (replica.info().isLoading()
            || replica.primary.node().info().attached().contains(replica.address));
  }

  private static List<DataNode> healthyReplicas(Context ctx, WatchedPrimary primary) {
    String stream = primary.node().info().history().map(History::id).orElse("");
    return primary.replicas().stream()
        .filter(
            r ->
                !r.isDown()
                    && isResponsive(ctx, r)
                    && NodeReport.of(r).wasLinkedTo(primary.node().address))
        .filter(r -> r.info().history().filter(h -> h.id().equals(stream)).isPresent())
        .toList();
  }
}
