package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.FailbackState;
import io.sentinelha.core.engine.model.FailbackState.Healthy;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.ZoneLookup;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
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
public record Failback(EngineContext ctx, MonitoredMaster master) {

  /** The most preferred first. */
  private enum Place {
    NODE,
    ZONE,
    ELSEWHERE
  }

  private static final int MAX_DOUBLINGS = 6;

  /** Earlier attempts are forgotten when there was none for this many waiting times. */
  private static final int QUIET_WAITS = 10;

  public void run() {
    if (!master.settings().zones().hasFailback()) {
      master.failback = FailbackState.NONE;
      return;
    }
    master.failback = observe();
    if (master.failback.healthy().isEmpty() || !ctx.mayLead()) {
      return;
    }
    long wait = waitMillis() + new ElectionStagger(ctx, master).delayMillis();
    master.failback.healthy().stream()
        .filter(healthy -> ctx.isDue(healthy.since() + wait))
        .flatMap(healthy -> master.replica(healthy.address()).stream())
        .min(
            Comparator.comparing((DataNode node) -> place(node))
                .thenComparing(
                    node -> NodeSnapshots.of(master, node),
                    ReplicaSelection.order(Assessor.assess(ctx, master).selection())))
        .ifPresent(this::switchOver);
  }

  /** Waives the checks: they compare the nodes' settings and users, which the engine never sees. */
  private void switchOver(DataNode preferred) {
    TargetRequest request = TargetRequest.of(Optional.of(preferred.address), Waiver.ALL_CHECKS);
    SwitchoverPlan.of(request, SwitchoverFacts.unchecked(master.node().address))
        .target()
        .ifPresent(to -> new Switchover(ctx, master).moveTo(to, "failback"));
  }

  private FailbackState observe() {
    FailbackState before = master.failback;
    int attempts =
        ctx.now - before.lastAttemptAt() > QUIET_WAITS * waitMillis() ? 0 : before.attempts();
    Epoch epoch = master.votes.epoch().max(master.configEpoch);
    if (!epoch.equals(before.epoch())) {
      // An election while a healthy replica was waiting is a switchover: the master was up.
      return before.healthy().isEmpty()
          ? new FailbackState(List.of(), epoch, attempts, before.lastAttemptAt())
          : new FailbackState(List.of(), epoch, Math.min(attempts + 1, MAX_DOUBLINGS), ctx.now);
    }
    List<Healthy> healthy =
        master.replicas().stream()
            .filter(replica -> place(replica).compareTo(place(master.node())) < 0)
            .filter(replica -> isSteady() && isHealthy(replica))
            .map(replica ->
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

  private long waitMillis() {
    return master.settings().zones().failbackAfterMillis() << master.failback.attempts();
  }

  private Place place(DataNode node) {
    ZoneSettings settings = master.settings().zones();
    if (settings
        .failbackNode()
        .map(master.topology::canonicalAddress)
        .equals(Optional.of(node.address))) {
      return Place.NODE;
    }
    String zone = settings.failbackZone();
    return !zone.isEmpty() && zone.equals(ZoneLookup.of(master, node))
        ? Place.ZONE
        : Place.ELSEWHERE;
  }

  /** Whether the master is up, and failovers are neither blocked nor in progress. */
  private boolean isSteady() {
    boolean awaitsLeader =
        master.electionTimer.votedFor().isPresent()
            && ctx.now < master.votedAt + master.settings().failoverTimeoutMillis();
    return master.isIdle()
        && !awaitsLeader
        && new FailoverInhibitors(ctx, master).restraint().isEmpty()
        && !master.isDown()
        && master.node().role.reported == Role.PRIMARY;
  }

  private boolean isHealthy(DataNode replica) {
    return replica.role.reported == Role.REPLICA
        && replica.followsMaster()
        && replica.info().status().isUp()
        && !MemoryFit.lacksMemory(replica, master.node())
        && new Switchover(ctx, master).refusal(Optional.of(replica.address)).isEmpty();
  }
}
