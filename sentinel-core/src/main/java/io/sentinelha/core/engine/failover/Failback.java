package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.FailbackState;
import io.sentinelha.core.engine.model.FailbackState.Healthy;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import io.sentinelha.core.engine.model.Zones;
import io.sentinelha.quorum.Epoch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Returns the master role to failback-node or failback-zone by an ordinary {@link Switchover}.
 *
 * <p>It cannot flap: the role only moves to a more preferred place, the replica there must have
 * been healthy without interruption for failback-after, and each attempt doubles that time for the
 * next one. All supervisors count the attempts, because they see each other's elections.
 */
public final class Failback {

  /** The most preferred first. */
  private enum Place {
    NODE,
    ZONE,
    ELSEWHERE
  }

  private static final int MOST_DOUBLINGS = 6;

  /** Earlier attempts are forgotten when there was none for this many waiting times. */
  private static final int QUIET_WAITS = 10;

  private Failback() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (!primary.settings.zones().hasFailback()) {
      primary.failback = FailbackState.NONE;
      return;
    }
    primary.failback = observe(ctx, primary);
    if (primary.failback.healthy().isEmpty() || !ctx.mayLead()) {
      return;
    }
    long wait = waitMillis(primary) + ElectionStagger.othersFirst(ctx, primary);
    primary.failback.healthy().stream()
        .filter(healthy -> deadline.due(ctx.now, healthy.since() + wait))
        .flatMap(healthy -> primary.replica(healthy.address()).stream())
        .min(
            Comparator.comparing(Failback::place)
                .thenComparing(NodeReport::of, ReplicaSelection.order(Situation.of(ctx, primary))))
        .ifPresent(target -> Switchover.failBack(ctx, primary, target));
  }

  private static FailbackState observe(Context ctx, WatchedPrimary primary) {
    FailbackState before = primary.failback;
    int attempts =
        ctx.now - before.lastAttemptAt() > QUIET_WAITS * waitMillis(primary)
            ? 0
            : before.attempts();
    Epoch epoch = primary.votes.epoch().max(primary.configEpoch);
    if (!epoch.equals(before.epoch())) {
      // An election while a healthy replica was waiting is a switchover: the master was up.
      return before.healthy().isEmpty()
          ? new FailbackState(List.of(), epoch, attempts, before.lastAttemptAt())
          : new FailbackState(List.of(), epoch, Math.min(attempts + 1, MOST_DOUBLINGS), ctx.now);
    }
    List<Healthy> healthy =
        primary.replicas().stream()
            .filter(replica -> place(replica).compareTo(place(primary.node())) < 0)
            .filter(replica -> isSteady(ctx, primary) && isHealthy(ctx, replica))
            .map(
                replica ->
                    continued(before, replica)
                        .orElse(new Healthy(replica.address, replica.info().runId(), ctx.now)))
            .toList();
    return new FailbackState(healthy, epoch, attempts, before.lastAttemptAt());
  }

  private static Optional<Healthy> continued(FailbackState before, DataNode replica) {
    return before.healthy().stream()
        .filter(
            h -> h.address().equals(replica.address) && h.runId().equals(replica.info().runId()))
        .findFirst();
  }

  private static long waitMillis(WatchedPrimary primary) {
    return primary.settings.zones().failbackAfterMillis() << primary.failback.attempts();
  }

  private static Place place(DataNode node) {
    ZoneSettings settings = node.primary.settings.zones();
    if (settings.failbackNode().map(node.primary::known).equals(Optional.of(node.address))) {
      return Place.NODE;
    }
    String zone = settings.failbackZone();
    return !zone.isEmpty() && zone.equals(Zones.of(node)) ? Place.ZONE : Place.ELSEWHERE;
  }

  /** Whether the master is up, and failovers are neither blocked nor in progress. */
  private static boolean isSteady(Context ctx, WatchedPrimary primary) {
    boolean awaitsLeader =
        primary.candidacy.votedFor().isPresent()
            && ctx.now < primary.votedAt + primary.settings.failoverTimeoutMillis();
    return primary.isIdle()
        && primary.drain() == WriteDrain.NONE
        && !awaitsLeader
        && FailoverInhibitors.of(ctx, primary).isEmpty()
        && !primary.isDown()
        && primary.node().role().reported() == Role.PRIMARY;
  }

  private static boolean isHealthy(Context ctx, DataNode replica) {
    return replica.role().reported() == Role.REPLICA
        && replica.followsPrimary()
        && replica.info().replicationUp()
        && Switchover.objection(ctx, replica.primary, Optional.of(replica.address)).isEmpty();
  }
}
