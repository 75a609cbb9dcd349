package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Endpoint;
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
 * Whose data may become everybody's. Judged by what the nodes reported to the leader, kept apart
 * from what the engine remembers of it. Binds supervisors of this product only: Redis Sentinel does
 * not look at lineage.
 */
public final class Lineage implements Observer {

  private static final long RECENT_MILLIS = 4_000;

  private final World world;

  public Lineage(World world) {
    this.world = world;
  }

  @Override
  public void announced(Member who, Notice notice) {
    if (notice.event().equals("+selected-slave") && who instanceof Supervisor leader) {
      selected(leader, Words.group(notice), world.server(Words.node(notice)).orElseThrow());
    }
  }

  private void selected(Supervisor leader, String group, DataServer chosen) {
    PrimaryView primary = leader.primary(group);
    if (primary.settings().isLossless()) {
      return; // Ranks decide there, and Ledger checks the new master's actual data, not its IDs.
    }
    if (world.server(primary.node().address()).filter(DataServer::lacksData).isPresent()) {
      return; // What it says of itself is not what its replicas are compared with.
    }
    Optional<History> lost = history(leader, primary.node().address());
    NodeInfo report = leader.reportOf(chosen).orElseThrow();
    boolean neverSynced = report.linkDownSeconds() < 0;
    Optional<Kinship> kinship = kinship(lost, report);
    boolean foreign = kinship.equals(Optional.of(Kinship.FOREIGN));
    if (!kinship.equals(Optional.of(Kinship.SAME))
        && world
            .server(primary.node().address())
            .flatMap(node -> report.history().filter(node::hasForgotten))
            .isPresent()) {
      return; // It differs only from what the primary came back with.
    }
    if (neverSynced && foreign && !sharesNewStream(leader, primary, lost, report)) {
      throw new Violation(
          world,
          "foreign data that was never synchronised is not promoted",
          leader + " chose " + chosen);
    }
    if (!foreign && !neverSynced) {
      return;
    }
    if (followsOn(primary, lost, report)) {
      return; // The primary began a new stream that it has not reported here, and this one has it.
    }
    if (report.keepsMore()) {
      return; // The primary came back without some of its data, and this replica still has them.
    }
    for (NodeView other : primary.replicas()) {
      if (!other.address().equals(chosen.address)
          && isUsable(leader, primary, other)
          && !goesOnFrom(report, leader, other.address())
          && !hasLess(leader, other.address(), report, lost)
          && isBetter(leader, other.address(), lost, foreign && !continues(lost, report))) {
        throw new Violation(
            world,
            "a replica that is fit goes before one of doubtful data",
            leader
                + " chose "
                + chosen
                + " ("
                + words(report, kinship)
                + ") although "
                + other.address()
                + " is fit ("
                + words(leader, other.address(), lost)
                + ")");
      }
    }
  }

  private static boolean followsOn(PrimaryView primary, Optional<History> lost, NodeInfo chosen) {
    return chosen.primary().equals(Optional.of(primary.node().address()))
        && chosen.linkDownSeconds() >= 0
        && continues(lost, chosen);
  }

  private static boolean continues(Optional<History> lost, NodeInfo node) {
    return lost.flatMap(l -> node.history().filter(h -> h.previousId().equals(l.id()))).isPresent();
  }

  /** Whether the chosen one is linked, maybe through another, and has all that this one has. */
  private boolean goesOnFrom(NodeInfo chosen, Supervisor leader, Endpoint address) {
    return chosen.role().equals(Optional.of(Role.REPLICA))
        && chosen.linkDownSeconds() == 0
        && history(leader, address)
            .flatMap(has -> chosen.history().map(kept -> kept.kinshipOf(has)))
            .equals(Optional.of(Kinship.PRIOR));
  }

  /** Whether its stream is the one with which another replica went on to follow the primary. */
  private boolean sharesNewStream(
      Supervisor leader, PrimaryView primary, Optional<History> lost, NodeInfo chosen) {
    return primary.replicas().stream()
        .flatMap(other -> world.server(other.address()).flatMap(leader::reportOf).stream())
        .filter(other -> followsOn(primary, lost, other))
        .anyMatch(
            other -> other.history().map(History::id).equals(chosen.history().map(History::id)));
  }

  /**
   * Whether the chosen one surely has more: of the same stream, or of another one while this one
   * stopped before the lost primary began, or was restarted and may not have again what the chosen
   * one has kept all the time.
   */
  private boolean hasLess(
      Supervisor leader, Endpoint address, NodeInfo chosen, Optional<History> lost) {
    DataServer server = world.server(address).orElseThrow();
    Optional<History> has = leader.reportOf(server).flatMap(NodeInfo::history);
    Optional<History> kept = chosen.history();
    boolean isPrior = lost.flatMap(l -> has.map(l::kinshipOf)).equals(Optional.of(Kinship.PRIOR));
    return has.isPresent()
        && kept.isPresent()
        && has.get().offset() < kept.get().offset()
        && (server.wasRestarted()
            || (lost.isEmpty() && server.isPrimary())
            || isPrior
            || has.get().id().equals(kept.get().id()));
  }

  private String words(Supervisor leader, Endpoint address, Optional<History> lost) {
    NodeInfo report = world.server(address).flatMap(leader::reportOf).orElseThrow();
    return words(report, kinship(lost, report));
  }

  private static String words(NodeInfo report, Optional<Kinship> kinship) {
    return kinship
        + ", "
        + report.history()
        + ", "
        + report.linkDownSeconds()
        + " s without its primary";
  }

  private Optional<History> history(Supervisor leader, Endpoint address) {
    return world.server(address).flatMap(leader::reportOf).flatMap(NodeInfo::history);
  }

  private static Optional<Kinship> kinship(Optional<History> lost, NodeInfo report) {
    return lost.flatMap(l -> report.history().map(l::kinshipOf));
  }

  /** Well within what the rules of selection ask for, so that nothing is a matter of moments. */
  static boolean isUsable(Supervisor leader, PrimaryView primary, NodeView node) {
    long now = leader.localNow();
    return !node.isDown()
        && node.link().connected()
        && now - node.link().lastValidReply() <= RECENT_MILLIS
        && node.infoAt() >= 0
        && now - node.infoAt() <= RECENT_MILLIS
        && node.priority() > 0
        && node.keys().orElse(1) > 0
        && !primary.eligibilityOf(node).inFullSync();
  }

  /** Synchronised, and of the lost primary's stream, or at least akin where the chosen is not. */
  private boolean isBetter(
      Supervisor leader, Endpoint address, Optional<History> lost, boolean chosenIsForeign) {
    Optional<NodeInfo> report = world.server(address).flatMap(leader::reportOf);
    if (report.isEmpty() || report.get().linkDownSeconds() < 0) {
      return false;
    }
    if (report.get().linkDownSeconds() > 2) {
      return false;
    }
    Optional<Kinship> kinship = kinship(lost, report.get());
    return kinship.isEmpty()
        ? lost.isEmpty()
        : kinship.get() == Kinship.SAME || (chosenIsForeign && kinship.get() == Kinship.PRIOR);
  }
}
