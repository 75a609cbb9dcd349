package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the protective waits from both sides: a replica that has not synchronized since it started
 * is promoted only after the wait for the master, and no wait outlasts max-failover-delay, except
 * for the time in which the master takes writes.
 */
public final class FailoverDelayChecker implements SimulationObserver {

  public static final String WAITS = "a replica that may lack data is promoted only after the wait";
  public static final String DEADLINE = "all waits of one outage share one deadline";

  /** For clocks that drift, and for the engine's next evaluation. */
  private static final long SLACK_MILLIS = 1_500;

  /** A replica's INFO may show a write this late, after a slow link or a stall. */
  private static final long LATE_EVIDENCE_MILLIS = 5_000;

  private final SimulationRun world;
  private final Map<SimulatedDataServer, Long> lastWrites = new HashMap<>();

  public FailoverDelayChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    lastWrites.put(by, world.scheduler.now());
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (!(who instanceof SimulatedSupervisor supervisor)) {
      return;
    }
    if (notice.event().equals("+selected-slave")) {
      selected(
          supervisor,
          supervisor.master(EventPayloads.group(notice)),
          world.server(EventPayloads.node(notice)).orElseThrow());
    } else if (notice.event().equals("+failover-held-back")) {
      PrimaryView held = supervisor.master(EventPayloads.group(notice));
      awaitDeadline(supervisor, held);
    }
  }

  private void awaitDeadline(SimulatedSupervisor supervisor, PrimaryView held) {
    long since = world.scheduler.now();
    long deadline = supervisor.monotonicNow() + held.settings().maxFailoverDelayMillis();
    int process = supervisor.incarnation();
    world.scheduler.in(
        held.settings().maxFailoverDelayMillis() + SLACK_MILLIS,
        () -> {
          if (supervisor.isRunning() && supervisor.incarnation() == process) {
            checkDeadline(supervisor, held, since, deadline);
          }
        });
  }

  private void checkDeadline(
      SimulatedSupervisor supervisor, PrimaryView held, long since, long deadline) {
    PrimaryView now = supervisor.master(held.name());
    boolean isSameOutage =
        now.node().address().equals(held.node().address())
            && now.node().downSince() == held.node().downSince();
    if (!isSameOutage
        || now.restraint().filter(r -> r.isProtective() && r.until() > deadline).isEmpty()) {
      return;
    }
    long evidenceSince = since - held.settings().downAfterMillis() - LATE_EVIDENCE_MILLIS;
    boolean tookWrites =
        world
            .server(held.node().address())
            .map(lastWrites::get)
            .filter(at -> at >= evidenceSince)
            .isPresent();
    if (!tookWrites) {
      throw new InvariantViolation(
          world, DEADLINE, supervisor + " still waits: " + now.restraint());
    }
    awaitDeadline(supervisor, held);
  }

  private void selected(SimulatedSupervisor leader, PrimaryView group, SimulatedDataServer chosen) {
    SimulatedDataServer master = world.server(group.node().address()).orElseThrow();
    // The wait is for a master that may still have its data, and only when no replica has it.
    boolean mustWait =
        !group.forced()
            && !group.settings().isLossless()
            && !master.hasEverLostData()
            && leader.lastInfoOf(master).filter(info -> info.isReplica()).isEmpty()
            && leader
                .lastInfoOf(chosen)
                .filter(info -> info.upstream().link().downSeconds() < 0)
                .isPresent()
            && group.replicas().stream()
                .noneMatch(r ->
                    r.info().linkDownMillis() >= 0 && group.eligibilityOf(r).exclusion().isEmpty());
    long waited = leader.localNow() - group.node().downSince();
    if (mustWait
        && waited < group.settings().maxFailoverDelayMillis()
        && !leader.wasClockSetBack()) {
      throw new InvariantViolation(
          world, WAITS, leader + " chose " + chosen + " after " + waited + " ms");
    }
  }
}
