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
 * Everything was down, and the primary is not back yet. It took the last writes, so whoever was
 * started before it may have less, and would make it throw the rest away. It is waited for, but not
 * for ever: its machine may be lost.
 */
final class LastPrimary {

  /** From the first replica's return on; a machine needs about as long to start. */
  private static final long LONGEST_MILLIS = 60_000;

  private LastPrimary() {}

  /** Until when it is waited for; empty when it is not. */
  static Optional<Restraint> awaited(Context ctx, WatchedPrimary primary) {
    // The connection to one that runs may be closed for a moment.
    return isMissing(primary) && primary.replicas().stream().noneMatch(LastPrimary::sawItGo)
        ? restraint(ctx, primary)
        : Optional.empty();
  }

  /** The same for one who is about to choose among the replicas that can be reached. */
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
                until, "all were down, and the master, which may have newer data, is not back yet"))
        : Optional.empty();
  }

  /** Whether a replica was there when the primary went, and has what it can have. */
  private static boolean sawItGo(DataNode replica) {
    boolean hasReported =
        replica.info().receivedAt()
            > replica.health().lastDownAt(); // Since it came back, if it was away.
    return !replica.isDown() && hasReported && !wasStartedWithoutIt(replica);
  }

  /** Whether a replica has been restarted and has not met the primary since. */
  private static boolean wasStartedWithoutIt(DataNode replica) {
    if (replica.role().reported() == Role.REPLICA) {
      return replica.info().wasNeverSynced();
    }
    // One that was promoted while it ran goes on from the primary's writes.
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
