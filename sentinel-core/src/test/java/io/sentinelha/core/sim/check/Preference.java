package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.History.Kinship;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.DataServer;
import io.sentinelha.core.sim.Member;
import io.sentinelha.core.sim.Observer;
import io.sentinelha.core.sim.Supervisor;
import io.sentinelha.core.sim.Violation;
import io.sentinelha.core.sim.World;
import java.util.Optional;

/**
 * Checks the choice among replicas with the same history: the lower priority value wins, then the
 * higher offset. It uses the INFO replies that the leader received.
 *
 * @see Lineage
 */
public final class Preference implements Observer {

  /** The limit on link downtime, in down-after periods. The engine adds the master's downtime. */
  private static final long PATIENCES_WITHOUT_LINK = 10;

  /** The criteria that rank above priority. Only replicas that are equal in them are compared. */
  private record Data(Optional<Kinship> kinship, Optional<String> stream, boolean neverSynced) {}

  private record Report(Data data, int priority, long offset) {}

  private final World world;

  public Preference(World world) {
    this.world = world;
  }

  @Override
  public void announced(Member who, Notice notice) {
    if (notice.event().equals("+selected-slave") && who instanceof Supervisor leader) {
      PrimaryView primary = leader.primary(Words.group(notice));
      DataServer chosen = world.server(Words.node(notice)).orElseThrow();
      report(leader, primary, chosen).ifPresent(r -> selected(leader, primary, chosen, r));
    }
  }

  private void selected(
      Supervisor leader, PrimaryView primary, DataServer chosen, Report chosenReport) {
    if (chosenReport.priority == 0) {
      throw new Violation(
          world, "a replica of priority 0 is not promoted", leader + " chose " + chosen);
    }
    boolean isAnotherMatter = // In these cases the most complete data wins.
        primary.settings().isLossless()
            || world.server(primary.node().address()).filter(DataServer::lacksData).isPresent();
    if (isAnotherMatter) {
      return;
    }
    for (NodeView other : primary.replicas()) {
      if (!other.address().equals(chosen.address) && Lineage.isUsable(leader, primary, other)) {
        world
            .server(other.address())
            .filter(node -> isLinkedLately(leader, primary, node))
            .flatMap(node -> report(leader, primary, node))
            .filter(r -> r.data.equals(chosenReport.data))
            // The loss window checker limits how far priority may outweigh an offset.
            .filter(
                r -> r.offset >= chosenReport.offset || !primary.eligibilityOf(other).isLagging())
            // A planned failover does not give up writes for a priority.
            .filter(
                r -> r.offset >= chosenReport.offset || !(primary.forced() || mayCatchUp(other)))
            .ifPresent(r -> compare(leader + " chose " + chosen, chosenReport, other, r));
      }
    }
  }

  /** A restarted replica that is behind another is not promoted while it catches up. */
  private boolean mayCatchUp(NodeView node) {
    return world.server(node.address()).filter(DataServer::wasRestarted).isPresent();
  }

  private void compare(String choice, Report chosen, NodeView other, Report report) {
    String how =
        choice + ": " + chosen + ", although " + other.address() + " is eligible: " + report;
    if (report.priority > 0 && report.priority < chosen.priority) {
      throw new Violation(world, "among equal data the smaller priority is promoted", how);
    }
    if (report.priority == chosen.priority && report.offset > chosen.offset) {
      throw new Violation(world, "among equal priorities the greater offset is promoted", how);
    }
  }

  private static boolean isLinkedLately(Supervisor leader, PrimaryView primary, DataServer node) {
    long longest = PATIENCES_WITHOUT_LINK * primary.settings().downAfterMillis();
    return leader.reportOf(node).filter(r -> 1_000 * r.linkDownSeconds() <= longest).isPresent();
  }

  /** The node's last INFO as a replica; empty if there is none or it reported another role. */
  private Optional<Report> report(Supervisor leader, PrimaryView primary, DataServer node) {
    return leader
        .reportOf(node)
        .filter(info -> info.role().equals(Optional.of(Role.REPLICA)))
        .map(
            info ->
                new Report(
                    new Data(
                        kinship(leader, primary, info),
                        info.history().map(History::id),
                        info.linkDownSeconds() < 0),
                    info.priority().orElseThrow(),
                    info.replicaOffset().orElseThrow()));
  }

  private Optional<Kinship> kinship(Supervisor leader, PrimaryView primary, NodeInfo info) {
    Optional<History> lost =
        world.server(primary.node().address()).flatMap(leader::reportOf).flatMap(NodeInfo::history);
    return lost.flatMap(l -> info.history().map(l::kinshipOf));
  }
}
