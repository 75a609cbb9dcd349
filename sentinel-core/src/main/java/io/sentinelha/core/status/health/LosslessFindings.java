package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.NodeFacts.DataLostBy;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what keeps a lossless group from confirming writes, or weakens its guarantee. */
final class LosslessFindings {

  private LosslessFindings() {}

  static Optional<Report> report(NodeView node) {
    return node.info().report();
  }

  /** For a master that answers. */
  static Optional<Finding> fault(PrimaryView primary, RemedyCommands commands) {
    boolean hasNoView = report(primary.node()).filter(own -> own.view().isEmpty()).isPresent();
    if (!primary.isFailingOver() && hasNoView && primary.rememberedView().isPresent()) {
      return Optional.of(
          FindingCode.NO_TERM.critical(
              "the master has lost its place in the lossless group, and confirms no write until"
                  + " enough of the members answer: "
                  + primary.rememberedView().get().newestSet().members().stream()
                      .map(Member::address)
                      .collect(Collectors.joining(", ")),
              Remedy.of(
                      "start or repair the members and supervisors that are down; a new replica cannot replace"
                          + " them. To proceed without those servers, which may lose writes")
                  .withLastResort(commands.sentinel("failover"))));
    }
    if (!primary.isFailingOver() && primary.node().info().lossless().awaitsFirstTerm()) {
      return Optional.of(
          FindingCode.NO_TERM.critical(
              "the master has sync-requires-term, and confirms no write until supervisors elect it",
              "if the group has had data, start its other servers with that data, and add no"
                  + " empty one. If they run already, they refuse this master: remove it from"
                  + " every supervisor, and monitor one of them instead. If the group is new, set"
                  + " write-safety lossless on every supervisor, and let all replicas connect"));
    }
    if (!primary.settings().isLossless() || primary.isFailingOver()) {
      return Optional.empty();
    }
    return report(primary.node())
        .filter(master -> master.promised().epoch() > 0 && !master.leading())
        .map(master ->
            FindingCode.NO_TERM.critical(
                "the master confirms no write until a view change has confirmed it",
                Remedy.of(
                        "start or repair the servers and supervisors that are down. To proceed without those servers, which may lose writes")
                    .withLastResort(commands.sentinel("failover"))));
  }

  /**
   * Present if the node belongs to another group than the one that the master leads, as after a
   * restore that left it out. Neither the supervisors nor the server ever cross that boundary.
   */
  static Optional<Finding> otherGroup(PrimaryView master, NodeView node) {
    Optional<Long> era =
        report(master.node()).filter(Report::leading).flatMap(Report::view).map(View::era);
    return report(node)
        .flatMap(Report::view)
        .filter(view -> era.isPresent() && view.era() != era.get())
        .map(any ->
            FindingCode.LEFT_ALONE.warning(
                node.address()
                    + " is not made a replica: it has the files of an earlier or another"
                    + " lossless group",
                "it may have writes that this group lacks. To let it join without them, stop"
                    + " it, move its data files and replication.view elsewhere, and start it"
                    + " again"));
  }

  /** Present if a change of the replica set waits for members, and all writes wait with it. */
  static Optional<Finding> stalledChange(PrimaryView master) {
    if (master.isFailingOver() || master.replicas().stream().noneMatch(NodeView::isDown)) {
      return Optional.empty();
    }
    List<String> running =
        master
            .nodes()
            .filter(node -> !node.isDown())
            .flatMap(node -> report(node).map(Report::id).stream())
            .toList();
    return report(master.node()).filter(Report::leading).flatMap(Report::view).stream()
        .filter(view -> view.sets().size() > 1)
        .flatMap(view -> view.sets().stream())
        .filter(set ->
            set.members().stream().filter(m -> running.contains(m.id())).count()
                < set.writeQuorum())
        .findFirst()
        .map(set ->
            FindingCode.WRITES_REFUSED.critical(
                "the master confirms no write: a change of its replica set needs %s of %s servers"
                    .formatted(set.writeQuorum(), set.members().size()),
                "start or repair the replicas that are down"));
  }

  /** Present if the replicas that are up would be too few for a view change without the master. */
  static Optional<Finding> obstacle(PrimaryView master) {
    Optional<View> view =
        master.nodes().flatMap(node -> report(node).flatMap(Report::view).stream()).findFirst();
    if (!master.settings().isLossless() || view.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Report> promises = new HashMap<>();
    for (NodeView replica : master.replicas()) {
      report(replica)
          .filter(any -> !replica.isDown())
          .ifPresent(last -> promises.put(replica.address().toString(), asPromise(last)));
    }

    return new ViewChange(Term.NONE, promises, view.get().newestSet(), Set.of())
        .setWithoutQuorum()
        .map(set ->
            FindingCode.TOO_FEW_SERVERS.critical(
                "without the master, too few of the "
                    + set.members().size()
                    + " servers could prove that they have every acknowledged write",
                restoreMembers(master, set)));
  }

  /** A new server has none of the writes, so it helps only while the master can admit it. */
  private static String restoreMembers(PrimaryView master, ReplicaSet set) {
    String down =
        master.replicas().stream()
            .filter(NodeView::isDown)
            .map(replica -> replica.address().toString())
            .collect(Collectors.joining(" and "));
    boolean isLeading =
        !master.node().isDown() && report(master.node()).filter(Report::leading).isPresent();
    if (!isLeading) {
      return "start %s with %s data. An empty server cannot take the place of a member now"
          .formatted(
              down.isEmpty() ? "the missing members" : down,
              down.isEmpty() || down.contains(" ") ? "their" : "its");
    }
    if (!down.isEmpty()) {
      return "start or repair " + down + ", and stop no other server until then";
    }
    return set.members().size() <= 2 * set.syncReplicas()
        ? "add a replica, and wait until it has caught up"
        : "wait until all members have caught up, and stop no server until then";
  }

  private static Report asPromise(Report last) {
    return new Report(
        last.id(), Term.NONE, last.view(), last.rank(), last.position(), last.witness(), false);
  }

  static List<Finding> weakSpots(PrimaryView master) {
    if (!master.settings().isLossless()) {
      return unfencedReplicas(master).stream().toList();
    }
    boolean isLeftToProxies =
        master.stock().isPresent() && !master.settings().enforcedGuard().syncReads();
    if (!master.node().info().isKnown() || isLeftToProxies) {
      return List.of();
    }
    if (report(master.node()).flatMap(Report::view).isEmpty()) {
      return List.of(
          FindingCode.LOSSLESS_INACTIVE.advice(
              "write-safety is "
                  + master.settings().writeSafety().wireName()
                  + ", but the master is no elected bundled server",
              "run the bundled server of this release on every node, and let all replicas connect. On Redis and Valkey, only writes confirmed by WAIT or by a proxy with wait-replicas are protected"));
    }
    return master
        .nodes()
        .flatMap(node -> persistence(node).map(found -> found.about(node.address())).stream())
        .toList();
  }

  /** Only a server with sync-replicas reports a member id. */
  private static Optional<Finding> unfencedReplicas(PrimaryView master) {
    return report(master.node())
        .filter(own -> !own.id().isEmpty() && own.view().isEmpty())
        .map(any ->
            FindingCode.LOSSLESS_OFF.advice(
                "the master has sync-replicas, but can lose acknowledged writes if it hangs and resumes during a failover",
                "set write-safety lossless on every supervisor"));
  }

  private static Optional<Finding> persistence(NodeView node) {
    DataLostBy lostBy = node.info().lossless().dataLostBy();
    if (lostBy == DataLostBy.RESTART) {
      return Optional.of(
          FindingCode.PERSISTENCE_WEAK.advice(
              "a restart of " + node.address() + " counts as a loss of its data",
              "set appendonly yes and appendfsync always there"));
    }
    if (lostBy == DataLostBy.REBOOT) {
      return Optional.of(
          FindingCode.PERSISTENCE_WEAK.advice(
              "a reboot of " + node.address() + " counts as a loss of its data",
              "if several machines can lose power at once, set appendfsync always there"));
    }
    return Optional.empty();
  }
}
