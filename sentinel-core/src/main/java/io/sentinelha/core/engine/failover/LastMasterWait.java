package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Delays the failover after an outage of all nodes until the master is back. It has the latest
 * writes, which promoting a replica that restarted sooner would discard. The wait is limited,
 * because its machine may be lost.
 */
final class LastMasterWait {

  /** Counted from the first replica's return; about the time that a machine needs to boot. */
  private static final long MAX_WAIT_MILLIS = 60_000;

  private LastMasterWait() {}

  /** The remaining wait; empty if there is none. */
  static Optional<Restraint> awaited(EngineContext ctx, MonitoredMaster master) {
    // Disconnected replicas count too: a running one may be reconnecting.
    return isMissing(master) && master.replicas().stream().noneMatch(LastMasterWait::wasUpAtFailure)
        ? restraint(ctx, master)
        : Optional.empty();
  }

  /** The same for the leader, which counts only the replicas that it can reach. */
  static Optional<Restraint> awaitedByLeader(EngineContext ctx, MonitoredMaster master) {
    return isMissing(master)
            && master.replicas().stream().noneMatch(r -> r.link.isOpen() && wasUpAtFailure(r))
        ? restraint(ctx, master)
        : Optional.empty();
  }

  private static boolean isMissing(MonitoredMaster master) {
    return ServerViews.mode(master) == ServerViews.Mode.NONE
        && master.isObjectivelyDown()
        && master.node().isDown()
        && master.node().link.isSilent();
  }

  private static Optional<Restraint> restraint(EngineContext ctx, MonitoredMaster master) {
    SelectionContext selection = SelectionContextFactory.of(ctx, master);
    OptionalLong firstBack =
        master.replicas().stream()
            .filter(replica -> ReplicaSelection.isEligible(NodeSnapshot.of(replica), selection))
            .mapToLong(replica -> replica.health().upSince())
            .min();
    long timeout = Math.min(MAX_WAIT_MILLIS, master.settings.failoverTimeoutMillis());
    long until = Math.max(firstBack.orElse(0), master.objectivelyDownSince) + timeout;
    return firstBack.isPresent() && ctx.now < until
        ? Optional.of(
            new Restraint(
                until,
                "all nodes were down, and the master, which may have newer data, is not back yet"))
        : Optional.empty();
  }

  /** Whether a replica was running when the master failed, and so is as current as it can be. */
  private static boolean wasUpAtFailure(DataNode replica) {
    boolean hasReported = replica.info().receivedAt() > replica.health().lastDownAt();
    return !replica.isDown() && hasReported && !wasStartedWithoutIt(replica);
  }

  /** Whether a replica has restarted and has not connected to the master since. */
  private static boolean wasStartedWithoutIt(DataNode replica) {
    if (replica.role().reported() == Role.REPLICA) {
      return replica.info().wasNeverSynced();
    }
    // A replica that was promoted without a restart continues the master's history.
    DataNode gone = replica.master.node();
    boolean cameBack =
        replica.health().upSince() != EngineTime.NEVER
            && replica.health().upSince() >= gone.health().downSince();
    Optional<String> stream = gone.info().history().map(History::id);
    boolean continuesHistory =
        stream.isPresent() && replica.info().history().map(History::previousId).equals(stream);
    return cameBack || !continuesHistory;
  }
}
