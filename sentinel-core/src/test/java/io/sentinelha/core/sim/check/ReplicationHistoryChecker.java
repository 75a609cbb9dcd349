package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.History.Kinship;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.Optional;

/**
 * Checks that a replica with unrelated or unsynchronized data is not promoted ahead of an eligible
 * one. It uses the INFO replies that the leader received, independently of the engine's state.
 * Redis Sentinel ignores replication history and is not checked.
 */
public final class ReplicationHistoryChecker implements SimulationObserver {

  private static final long RECENT_MILLIS = 4_000;

  private final SimulationRun world;

  public ReplicationHistoryChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+selected-slave") && who instanceof SimulatedSupervisor leader) {
      selected(
          leader,
          EventPayloads.group(notice),
          world.server(EventPayloads.node(notice)).orElseThrow());
    }
  }

  private void selected(SimulatedSupervisor leader, String group, SimulatedDataServer chosen) {
    PrimaryView master = leader.master(group);
    if (master.settings().isLossless()) {
      return; // Lossless selection uses ranks; the write ledger checks the actual data.
    }
    if (world.server(master.node().address()).filter(SimulatedDataServer::lacksData).isPresent()) {
      return; // Replicas are not compared with a master that has lost its data.
    }
    Optional<History> lost = history(leader, master.node().address());
    NodeInfo report = leader.lastInfoOf(chosen).orElseThrow();
    boolean neverSynced = report.upstream().link().downSeconds() < 0;
    Optional<Kinship> kinship = kinship(lost, report);
    boolean foreign = kinship.equals(Optional.of(Kinship.FOREIGN));
    if (!kinship.equals(Optional.of(Kinship.SAME))
        && world
            .server(master.node().address())
            .filter(node -> holdsLostData(report, node))
            .isPresent()) {
      return; // It differs only from the data that the master restarted with.
    }
    if (isFollowed(leader, chosen)) {
      return; // An operator has made it the master.
    }
    if (!foreign && !neverSynced) {
      return;
    }
    if (followsOn(master, lost, report)) {
      return; // The replica has the master's new replication ID, which the leader has not seen.
    }
    if (report.upstream().link().masterLostWrites()) {
      return; // The master restarted without some data that this replica still has.
    }
    for (NodeView other : master.replicas()) {
      if (!other.address().equals(chosen.address)
          && isUsable(leader, master, other)
          && !goesOnFrom(report, leader, other.address())
          && !hasLess(leader, other.address(), report, lost)
          && isBetter(leader, other.address(), lost, foreign && !continues(lost, report))) {
        throw new InvariantViolation(
            world,
            "a replica that is fit goes before one of doubtful data",
            leader
                + " chose "
                + chosen
                + " ("
                + describe(report, kinship)
                + ") although "
                + other.address()
                + " is eligible ("
                + describe(leader, other.address(), lost)
                + ")");
      }
    }
  }

  /** A promoted replica keeps its data, but reports it under the previous replication ID. */
  private static boolean holdsLostData(NodeInfo node, SimulatedDataServer master) {
    boolean isPromoted = node.replication().role().filter(role -> role != Role.REPLICA).isPresent();
    return node.history()
        .filter(h ->
            master.hasForgotten(h.id())
                || (isPromoted && h.forkedAt() >= 0 && master.hasForgotten(h.previousId())))
        .isPresent();
  }

  private static boolean followsOn(PrimaryView master, Optional<History> lost, NodeInfo chosen) {
    return chosen.upstream().link().master().equals(Optional.of(master.node().address()))
        && chosen.upstream().link().downSeconds() >= 0
        && continues(lost, chosen);
  }

  private static boolean continues(Optional<History> lost, NodeInfo node) {
    return lost.flatMap(l -> node.history().filter(h -> h.previousId().equals(l.id()))).isPresent();
  }

  /** Whether the chosen node is linked or promoted, and has all the other one's data. */
  private boolean goesOnFrom(NodeInfo chosen, SimulatedSupervisor leader, Endpoint address) {
    return chosen.upstream().link().downSeconds() == 0
        && history(leader, address)
            .flatMap(has -> chosen.history().map(kept -> kept.kinshipOf(has)))
            .equals(Optional.of(Kinship.PRIOR));
  }

  private boolean isFollowed(SimulatedSupervisor leader, SimulatedDataServer chosen) {
    return world.servers().stream()
        .flatMap(node -> leader.lastInfoOf(node).stream())
        .anyMatch(info -> info.upstream().link().master().equals(Optional.of(chosen.address)));
  }

  /**
   * Whether the other replica certainly has less data than the chosen one. Its offset must be
   * lower, and the offsets must be comparable: it has the same replication ID, its history precedes
   * the failed master's, or it has restarted.
   */
  private boolean hasLess(
      SimulatedSupervisor leader, Endpoint address, NodeInfo chosen, Optional<History> lost) {
    SimulatedDataServer server = world.server(address).orElseThrow();
    Optional<History> has = leader.lastInfoOf(server).flatMap(NodeInfo::history);
    Optional<History> kept = chosen.history();
    boolean isPrior = lost.flatMap(l -> has.map(l::kinshipOf)).equals(Optional.of(Kinship.PRIOR));
    return has.isPresent()
        && kept.isPresent()
        && has.get().offset() < kept.get().offset()
        && (server.wasRestarted() || isPrior || has.get().id().equals(kept.get().id()));
  }

  private String describe(SimulatedSupervisor leader, Endpoint address, Optional<History> lost) {
    NodeInfo report = world.server(address).flatMap(leader::lastInfoOf).orElseThrow();
    return describe(report, kinship(lost, report));
  }

  private static String describe(NodeInfo report, Optional<Kinship> kinship) {
    return kinship
        + ", "
        + report.history()
        + ", "
        + report.upstream().link().downSeconds()
        + " s without a link to its master";
  }

  private Optional<History> history(SimulatedSupervisor leader, Endpoint address) {
    return world.server(address).flatMap(leader::lastInfoOf).flatMap(NodeInfo::history);
  }

  private static Optional<Kinship> kinship(Optional<History> lost, NodeInfo report) {
    return lost.flatMap(l -> report.history().map(l::kinshipOf));
  }

  /** Whether the replica is eligible by a safe margin, so that timing cannot affect the verdict. */
  static boolean isUsable(SimulatedSupervisor leader, PrimaryView master, NodeView node) {
    long now = leader.localNow();
    return !node.isDown()
        && node.link().connected()
        && now - node.link().lastValidReply() <= RECENT_MILLIS
        && node.info().receivedAt() >= 0
        && now - node.info().receivedAt() <= RECENT_MILLIS
        && node.info().priority() > 0
        && node.info().keys().orElse(1) > 0
        && !master.eligibilityOf(node).inFullSync();
  }

  /**
   * Whether the other replica is synchronized and has the failed master's history, or an earlier
   * part of it while the chosen replica's data is unrelated.
   */
  private boolean isBetter(
      SimulatedSupervisor leader,
      Endpoint address,
      Optional<History> lost,
      boolean chosenIsForeign) {
    Optional<NodeInfo> report = world.server(address).flatMap(leader::lastInfoOf);
    if (report.isEmpty() || report.get().upstream().link().downSeconds() < 0) {
      return false;
    }
    if (report.get().upstream().link().downSeconds() > 2) {
      return false;
    }
    Optional<Kinship> kinship = kinship(lost, report.get());
    return kinship.isEmpty()
        ? lost.isEmpty() && report.get().replication().role().equals(Optional.of(Role.REPLICA))
        : kinship.get() == Kinship.SAME || (chosenIsForeign && kinship.get() == Kinship.PRIOR);
  }
}
