package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.WriteRefusal;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects a guarded master that answers the supervisors but refuses all writes, because none of its
 * healthy replicas can replicate from it. It is marked as down if a failover would restore writes.
 *
 * <p>That needs replicas that have replicated from this master. If they cannot reach the new master
 * either, only an operator replaces it, so the role does not move back and forth.
 */
public record IsolatedMaster(EngineContext ctx, MonitoredMaster master) {

  /** Polls the replicas of a master that refuses writes, and notes since when it is isolated. */
  public void run() {
    WriteRefusal refusal = master.guard().refusal;
    boolean isIsolated = false;
    if (refusesWrites()) {
      master.replicas().forEach(r -> r.pollInfo(Timings.WATCH_POLL));
      isIsolated =
          isResponsive(master.node())
              && master.replicas().stream().noneMatch(this::isSynchronizing)
              && waitingReplicas().findAny().isPresent();
    }
    if (isIsolated != (refusal.isolatedSince() != EngineTime.NEVER)) {
      master.guard().refusal = refusal.withIsolatedSince(isIsolated ? ctx.now : EngineTime.NEVER);
    }
    if (master.isIsolated() || master.node().info().replicas().good() > 0) {
      master.node().task.wasIsolated = master.isIsolated();
    }
  }

  /** Whether the master is to be marked as down. While it is not, clients can still read there. */
  public boolean needsFailover() {
    if (!master.isIsolated()) {
      return false;
    }
    if (master.isDown() && !master.isIdle()) {
      return true; // The promotion takes a replica out of the count.
    }
    List<DataNode> healthy = healthyReplicas();
    // One is promoted, and the others must satisfy its guard.
    return healthy.size() > master.settings().enforcedGuard().minReplicas()
        && EngineTime.passed(ctx.now, master.movedAt, master.settings().failoverTimeoutMillis())
        && (master.isDown() || canBegin(healthy));
  }

  /**
   * Not checked once the master is down: the result depends on that, so the two could oscillate.
   */
  private boolean canBegin(List<DataNode> healthy) {
    return new FailoverInhibitors(ctx, master).restraint().isEmpty()
        && Assessor.assess(ctx, master).best().filter(healthy::contains).isPresent();
  }

  private boolean refusesWrites() {
    return master.guard().refusal.isActive()
        && !master.mode.followsSource()
        && master.settings().enforcedGuard().isOn()
        && master.node().role.reported == Role.PRIMARY
        && !master.protocol().explainsRefusedWrites();
  }

  private boolean isResponsive(DataNode node) {
    return node.link.isOpen() && node.hasInfoSince(Timings.WATCHED_INFO_VALID);
  }

  /** The master lists a replica during its full sync, after which writes resume. */
  private boolean isSynchronizing(DataNode replica) {
    return isResponsive(replica)
        && !replica.info().status().isUp()
        && (replica.info().isLoading()
            || master.node().info().attached().contains(replica.address));
  }

  private Stream<DataNode> waitingReplicas() {
    return master.replicas().stream()
        .filter(r -> !r.isDown() && isResponsive(r))
        .filter(r -> NodeSnapshots.of(master, r).wasLinkedTo(master.node().address));
  }

  private List<DataNode> healthyReplicas() {
    return waitingReplicas().filter(r -> r.data().hasIdOf(master.node().data())).toList();
  }
}
