package io.sentinelha.core.status;

import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.quorum.view.Report;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What keeps a lossless group from confirming writes, or weakens its guarantee. */
final class LosslessFindings {

  private LosslessFindings() {}

  static Optional<Report> report(NodeView node) {
    return NodeInfo.parse(node.infoText()).report();
  }

  /** For a master that answers. */
  static Optional<Finding> fault(PrimaryView primary) {
    if (!primary.settings().isLossless() || primary.isFailingOver()) {
      return Optional.empty();
    }
    return report(primary.node())
        .filter(master -> master.promised().epoch() > 0 && !master.leading())
        .map(
            master ->
                Finding.critical(
                    "no-term",
                    "the master confirms no write until a view change has confirmed it",
                    "start the servers and supervisors that are down; 'sentinel failover "
                        + primary.name()
                        + "' goes on without those servers, and may lose writes"));
  }

  static List<Finding> weakSpots(PrimaryView primary) {
    if (!primary.settings().isLossless() || primary.node().infoText().isEmpty()) {
      return List.of();
    }
    if (report(primary.node()).flatMap(Report::view).isEmpty()) {
      return List.of(
          Finding.advice(
              "lossless-inactive",
              "write-safety is "
                  + primary.settings().writeSafety().wireName()
                  + ", but its guarantees are not in effect",
              "run the bundled server of this release on every node, and let all replicas connect"));
    }
    return Stream.concat(Stream.of(primary.node()), primary.replicas().stream())
        .flatMap(node -> persistence(node).map(found -> found.about(node.address())).stream())
        .toList();
  }

  private static Optional<Finding> persistence(NodeView node) {
    if (node.infoText().contains("replication_durability:none")) {
      return Optional.of(
          Finding.advice(
              "persistence-weak",
              "a restart of " + node.address() + " counts as a loss of its data",
              "set appendonly yes and appendfsync always there"));
    }
    return Optional.of(node)
        .filter(any -> node.infoText().contains("replication_durability:process"))
        .map(
            any ->
                Finding.advice(
                    "persistence-weak",
                    "a reboot of " + node.address() + " counts as a loss of its data",
                    "if several machines can lose power at once, set appendfsync always there"));
  }
}
