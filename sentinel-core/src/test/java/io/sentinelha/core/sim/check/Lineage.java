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
 * Checks that a replica with unrelated or unsynchronized data is not promoted ahead of an eligible
 * one. It uses the INFO replies that the leader received, independently of the engine's state.
 * Redis Sentinel ignores replication history and is not checked.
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
      return; // Lossless selection uses ranks; the write ledger checks the actual data.
    }
    if (world.server(primary.node().address()).filter(DataServer::lacksData).isPresent()) {
      return; // Replicas are not compared with a master that has lost its data.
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
      return; // It differs only from the data that the master restarted with.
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
      return; // The replica has the master's new replication ID, which the leader has not seen.
    }
    if (report.keepsMore()) {
      return; // The master restarted without some data that this replica still has.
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
                + " is eligible ("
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

  /** Whether the chosen replica is linked, perhaps indirectly, and has all the other one's data. */
  private boolean goesOnFrom(NodeInfo chosen, Supervisor leader, Endpoint address) {
    return chosen.role().equals(Optional.of(Role.REPLICA))
        && chosen.linkDownSeconds() == 0
        && history(leader, address)
            .flatMap(has -> chosen.history().map(kept -> kept.kinshipOf(has)))
            .equals(Optional.of(Kinship.PRIOR));
  }

  /** Whether it shares its replication ID with a replica that continues the master's history. */
  private boolean sharesNewStream(
      Supervisor leader, PrimaryView primary, Optional<History> lost, NodeInfo chosen) {
    return primary.replicas().stream()
        .flatMap(other -> world.server(other.address()).flatMap(leader::reportOf).stream())
        .filter(other -> followsOn(primary, lost, other))
        .anyMatch(
            other -> other.history().map(History::id).equals(chosen.history().map(History::id)));
  }

  /**
   * Whether the other replica certainly has less data than the chosen one. Its offset must be
   * lower, and the offsets must be comparable: it has the same replication ID, its history precedes
   * the failed master's, it has restarted, or it is a master and the failed master's history is
   * unknown.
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
        + " s without a link to its master";
  }

  private Optional<History> history(Supervisor leader, Endpoint address) {
    return world.server(address).flatMap(leader::reportOf).flatMap(NodeInfo::history);
  }

  private static Optional<Kinship> kinship(Optional<History> lost, NodeInfo report) {
    return lost.flatMap(l -> report.history().map(l::kinshipOf));
  }

  /** Whether the replica is eligible by a safe margin, so that timing cannot affect the verdict. */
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

  /**
   * Whether the other replica is synchronized and has the failed master's history, or an earlier
   * part of it while the chosen replica's data is unrelated.
   */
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
