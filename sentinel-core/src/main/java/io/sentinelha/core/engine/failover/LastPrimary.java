package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Delays the failover after an outage of all nodes until the master is back. It has the latest
 * writes, which promoting a replica that restarted sooner would discard. The wait is limited,
 * because its machine may be lost.
 */
final class LastPrimary {

  /** Counted from the first replica's return; about the time that a machine needs to boot. */
  private static final long LONGEST_MILLIS = 60_000;

  private LastPrimary() {}

  /** The remaining wait; empty if there is none. */
  static Optional<Restraint> awaited(Context ctx, WatchedPrimary primary) {
    // Disconnected replicas count too: a running one may be reconnecting.
    return isMissing(primary) && primary.replicas().stream().noneMatch(LastPrimary::sawItGo)
        ? restraint(ctx, primary)
        : Optional.empty();
  }

  /** The same for the leader, which counts only the replicas that it can reach. */
  static Optional<Restraint> awaitedByLeader(Context ctx, WatchedPrimary primary) {
    return isMissing(primary)
            && primary.replicas().stream().noneMatch(r -> r.link.isOpen() && sawItGo(r))
        ? restraint(ctx, primary)
        : Optional.empty();
  }

  private static boolean isMissing(WatchedPrimary primary) {
    return ServerViews.mode(primary) == ServerViews.Mode.NONE
        && primary.isObjectivelyDown()
        && primary.node().isDown()
        && primary.node().link.isSilent();
  }

  private static Optional<Restraint> restraint(Context ctx, WatchedPrimary primary) {
    SelectionContext selection = Situation.of(ctx, primary);
    OptionalLong firstBack =
        primary.replicas().stream()
            .filter(replica -> ReplicaSelection.isEligible(NodeReport.of(replica), selection))
            .mapToLong(replica -> replica.health().upSince())
            .min();
    long patience = Math.min(LONGEST_MILLIS, primary.settings.failoverTimeoutMillis());
    long until = Math.max(firstBack.orElse(0), primary.objectivelyDownSince) + patience;
    return firstBack.isPresent() && ctx.now < until
        ? Optional.of(
            new Restraint(
                until,
                "all nodes were down, and the master, which may have newer data, is not back yet"))
        : Optional.empty();
  }

  /** Whether a replica was running when the master failed, and so is as current as it can be. */
  private static boolean sawItGo(DataNode replica) {
    boolean hasReported = replica.info().receivedAt() > replica.health().lastDownAt();
    return !replica.isDown() && hasReported && !wasStartedWithoutIt(replica);
  }

  /** Whether a replica has restarted and has not connected to the master since. */
  private static boolean wasStartedWithoutIt(DataNode replica) {
    if (replica.role().reported() == Role.REPLICA) {
      return replica.info().wasNeverSynced();
    }
    // A replica that was promoted without a restart continues the master's history.
    DataNode gone = replica.primary.node();
    boolean cameBack =
        replica.health().upSince() != Times.NEVER
            && replica.health().upSince() >= gone.health().downSince();
    Optional<String> stream = gone.info().history().map(History::id);
    boolean goesOn =
        stream.isPresent() && replica.info().history().map(History::previousId).equals(stream);
    return cameBack || !goesOn;
  }
}
