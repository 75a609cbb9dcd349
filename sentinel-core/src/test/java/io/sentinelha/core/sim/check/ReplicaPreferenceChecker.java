package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.History.Kinship;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the choice among replicas with the same history: the higher offset wins, then the lower
 * priority value. It uses the INFO replies that the leader received.
 *
 * @see ReplicationHistoryChecker
 */
public final class ReplicaPreferenceChecker implements SimulationObserver {

  /** The limit on link downtime, in down-after periods. The engine adds the master's downtime. */
  private static final long MAX_LINK_DOWN_PERIODS = 10;

  /** The criteria that rank above priority. Only replicas that are equal in them are compared. */
  private record Data(
      Optional<Kinship> kinship,
      Optional<String> stream,
      boolean neverSynced,
      boolean hasDiverged) {}

  private record Report(Data data, int priority, long offset) {}

  private record Observation(SimulatedSentinel by, Endpoint node) {}

  private final SimulationRun world;

  /**
   * A node may have restarted while it was down, so an earlier INFO says nothing about its data.
   */
  private final Map<Observation, Long> markedDownAt = new HashMap<>();

  public ReplicaPreferenceChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    markedDownAt.keySet().removeIf(observation -> observation.by.equals(who));
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+sdown") && who instanceof SimulatedSupervisor observer) {
      markedDownAt.put(new Observation(who, EventPayloads.node(notice)), observer.localNow());
    }
    if (notice.event().equals("+selected-slave") && who instanceof SimulatedSupervisor leader) {
      PrimaryView master = leader.master(EventPayloads.group(notice));
      SimulatedDataServer chosen = world.server(EventPayloads.node(notice)).orElseThrow();
      report(leader, master, chosen).ifPresent(r -> selected(leader, master, chosen, r));
    }
  }

  private void selected(
      SimulatedSupervisor leader,
      PrimaryView master,
      SimulatedDataServer chosen,
      Report chosenReport) {
    if (chosenReport.priority == 0) {
      throw new InvariantViolation(
          world, "a replica of priority 0 is not promoted", leader + " chose " + chosen);
    }
    boolean isRankedByData = // In these cases the most complete data wins.
        master.settings().isLossless()
            || world
                .server(master.node().address())
                .filter(SimulatedDataServer::lacksData)
                .isPresent();
    if (isRankedByData) {
      return;
    }
    for (NodeView other : master.replicas()) {
      if (!other.address().equals(chosen.address)
          && ReplicationHistoryChecker.isUsable(leader, master, other)
          && other.info().receivedAt()
              >= markedDownAt.getOrDefault(new Observation(leader, other.address()), 0L)) {
        world
            .server(other.address())
            .filter(node -> isLinkedLately(leader, master, node))
            .flatMap(node -> report(leader, master, node))
            .filter(r -> r.data.equals(chosenReport.data))
            .filter(r -> r.offset >= chosenReport.offset)
            .ifPresent(r ->
                compare(leader + " chose " + chosen, chosenReport, other, r, !master.forced()));
      }
    }
  }

  private void compare(
      String choice, Report chosen, NodeView other, Report report, boolean isOutage) {
    String how =
        choice + ": " + chosen + ", although " + other.address() + " is eligible: " + report;
    if (report.priority > 0 && report.priority < chosen.priority) {
      throw new InvariantViolation(world, "among equal data the smaller priority is promoted", how);
    }
    if (report.priority > 0
        && report.offset > chosen.offset
        && (isOutage || report.priority == chosen.priority)) {
      throw new InvariantViolation(world, "the greater offset is promoted", how);
    }
  }

  private static boolean isLinkedLately(
      SimulatedSupervisor leader, PrimaryView master, SimulatedDataServer node) {
    long longest = MAX_LINK_DOWN_PERIODS * master.settings().downAfterMillis();
    return leader
        .lastInfoOf(node)
        .filter(r -> 1_000 * r.upstream().link().downSeconds() <= longest)
        .isPresent();
  }

  /** The node's last INFO as a replica; empty if there is none or it reported another role. */
  private Optional<Report> report(
      SimulatedSupervisor leader, PrimaryView master, SimulatedDataServer node) {
    return leader
        .lastInfoOf(node)
        .filter(info -> info.isReplica())
        .map(info ->
            new Report(
                new Data(
                    kinship(leader, master, info),
                    info.history().map(History::id),
                    info.upstream().link().downSeconds() < 0,
                    info.history().filter(own -> hasDiverged(leader, master, own)).isPresent()),
                info.upstream().priority().orElseThrow(),
                info.upstream().offset().orElseThrow()));
  }

  /**
   * Whether it has writes that the master's promotion gave up. If the leader's last INFO of the
   * master is older than that promotion, only the master's replicas show this.
   */
  private boolean hasDiverged(SimulatedSupervisor leader, PrimaryView master, History own) {
    return world.servers().stream()
        .flatMap(node -> leader.lastInfoOf(node).stream())
        .filter(info ->
            info.upstream().link().master().equals(Optional.of(master.node().address()))
                && info.upstream().link().downSeconds() >= 0)
        .flatMap(info -> info.history().stream())
        .anyMatch(later ->
            later.previousId().equals(own.id()) && later.kinshipOf(own) == Kinship.FOREIGN);
  }

  private Optional<Kinship> kinship(SimulatedSupervisor leader, PrimaryView master, NodeInfo info) {
    Optional<History> lost =
        world
            .server(master.node().address())
            .flatMap(leader::lastInfoOf)
            .flatMap(NodeInfo::history);
    return lost.flatMap(l -> info.history().map(l::kinshipOf));
  }
}
