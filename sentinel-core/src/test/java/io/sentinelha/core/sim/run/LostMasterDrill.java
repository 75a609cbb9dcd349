package io.sentinelha.core.sim.run;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ElectionSafetyChecker;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Ends a run's faults with a master that does not come back, nor does any other dead server. The
 * group must get a master by itself if Redis Sentinel would accept a replica, and otherwise on
 * SENTINEL FAILOVER if any server that may be promoted is running.
 */
public final class LostMasterDrill {

  public static final String AUTOMATIC =
      "after the deadline, a replica that Redis Sentinel accepts is promoted";
  public static final String FORCED = "SENTINEL FAILOVER ends every outage";

  private static final long POLL_MILLIS = 500;

  /** Covers the ends of elections and reconfigurations that the faults left unfinished. */
  private static final long MARGIN_MILLIS = 20_000;

  private static final List<String> REDIS_EXCLUSIONS =
      List.of("subjectively down", "priority 0", "disconnected from its master for too long");

  private final SimulationRun world;
  private final ElectionSafetyChecker elections;

  private LostMasterDrill(SimulationRun world, ElectionSafetyChecker elections) {
    this.world = world;
    this.elections = elections;
  }

  /** With {@code isImpatient}, the operator does not wait for the deadline. */
  static void run(
      SimulationRun world,
      ElectionSafetyChecker elections,
      PrimarySettings settings,
      boolean isImpatient) {
    LostMasterDrill drill = new LostMasterDrill(world, elections);
    world
        .server(drill.view(0).address())
        .filter(SimulatedHost::isAlive)
        .ifPresent(SimulatedHost::kill);
    long limit = MARGIN_MILLIS + settings.downAfterMillis() + 3 * settings.failoverTimeoutMillis();
    if (!isImpatient) {
      drill.await(
          AUTOMATIC, limit + settings.maxFailoverDelayMillis(), drill::hasNoAcceptedReplica);
    }
    drill.await(FORCED, limit, drill::force);
  }

  private void await(String rule, long millis, BooleanSupplier isExcused) {
    long end = world.scheduler.now() + millis;
    while (!hasMaster() && !isExcused.getAsBoolean()) {
      if (world.scheduler.now() >= end) {
        throw new InvariantViolation(
            world, rule, view(0).restraint() + " " + view(0).eligibility());
      }
      world.run(POLL_MILLIS);
    }
  }

  private boolean hasMaster() {
    return world.dataOf(SimulationRun.MASTER).stream()
        .anyMatch(node ->
            node.isRunning()
                && node.isMaster()
                && world.members().stream()
                    .allMatch(m -> m.addressOf(node.group).equals(Optional.of(node.address))));
  }

  /** Whether some supervisor excludes every replica, by a rule that Redis Sentinel has too. */
  private boolean hasNoAcceptedReplica() {
    return IntStream.range(0, world.members().size())
        .mapToObj(this::view)
        .anyMatch(group ->
            group.replicas().stream()
                .allMatch(r ->
                    group
                        .eligibilityOf(r)
                        .exclusion()
                        .filter(why -> REDIS_EXCLUSIONS.stream().anyMatch(why::startsWith))
                        .isPresent()));
  }

  /** Sends SENTINEL FAILOVER, and returns whether there is no server that it could promote. */
  private boolean force() {
    PrimaryView group = view(0);
    // Like Redis Sentinel's, a forced failover can collide with another supervisor's election.
    boolean isQuiet =
        IntStream.range(0, world.members().size())
            .allMatch(i -> isStuck(i) && view(i).configEpoch().equals(group.configEpoch()));
    if (isQuiet) {
      elections.forces(supervisor(0), SimulationRun.MASTER);
      supervisor(0).ask(id -> new Event.ForceFailover(id, SimulationRun.MASTER), reply -> {});
    }
    return group.replicas().stream()
        .noneMatch(r ->
            r.info().priority() > 0
                && world.server(r.address()).filter(SimulatedHost::isRunning).isPresent());
  }

  /** Whether a supervisor will start no election in the next moments. */
  private boolean isStuck(int index) {
    PrimaryView group = view(index);
    long soon = supervisor(index).localNow() + POLL_MILLIS;
    return !group.isFailingOver()
        && group.objectivelyDownSince() >= 0
        && (group.restraint().filter(r -> r.until() > soon).isPresent()
            || (group.eligibility().values().stream().allMatch(e -> e.exclusion().isPresent())
                && group.outage().stream().allMatch(m -> m.at() < soon - 3 * POLL_MILLIS)));
  }

  private SimulatedSupervisor supervisor(int index) {
    return (SimulatedSupervisor) world.members().get(index);
  }

  private PrimaryView view(int supervisor) {
    return supervisor(supervisor).master(SimulationRun.MASTER);
  }
}
