package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import java.util.List;
import java.util.Optional;

/** Finds loopback addresses in a group that has other addresses too. */
final class LoopbackFindings {

  private LoopbackFindings() {}

  /** Replicas that a master lists at the address of its sidecar. */
  static Optional<Finding> ofSidecar(MasterFacts facts) {
    PrimaryView group = facts.master();
    Optional<Endpoint> master = resolved(facts, group.node().address());
    List<Endpoint> hidden =
        group.node().info().replication().attached().all().stream()
            .filter(listed -> master.filter(at -> listed.isSidecarOf(at)).isPresent())
            .toList();
    if (hidden.isEmpty()) {
      return Optional.empty();
    }
    Finding finding =
        FindingCode.SIDECAR_ADDRESS.warning(
            "the master lists %s of its replicas as %s, which other machines cannot use, as behind a sidecar proxy"
                .formatted(hidden.size(), hidden.get(0)),
            "on every server, set replica-announce-ip to its own address, and restart the replicas or send them CLIENT KILL TYPE master");
    return Optional.of(
        group.replicas().isEmpty()
            ? finding
                .withText("no failover would happen: " + finding.text())
                .withSeverity(Finding.Severity.CRITICAL)
                .causing(Finding.Impact.FAILOVER)
            : finding);
  }

  /** Such a group works for as long as its clients are on that machine. */
  static List<Finding> notes(MasterFacts facts) {
    List<NodeView> nodes = facts.master().nodes().toList();
    if (nodes.stream()
        .flatMap(node -> resolved(facts, node.address()).stream())
        .allMatch(at -> IpLiteral.isLoopback(at.host()))) {
      return List.of();
    }
    return nodes.stream()
        .filter(node -> IpLiteral.isLoopback(node.address().host()))
        .map(LoopbackFindings::note)
        .toList();
  }

  private static Finding note(NodeView node) {
    String setting =
        node.isPrimary()
            ? "put an address that they can reach into the 'sentinel monitor' lines, and restart the supervisors"
            : "set its replica-announce-ip to an address that they can reach, and restart it";
    return FindingCode.LOOPBACK_NODE
        .advice(
            "clients are given " + node.address() + ", which they can use only on that machine",
            "if clients run on other machines, " + setting)
        .about(node.address());
  }

  /** Empty for a name whose address is not known. */
  private static Optional<Endpoint> resolved(MasterFacts facts, Endpoint at) {
    return HostName.isName(at.host())
        ? HostNameHints.lookUp(facts.observed().network().addresses(), at.host())
            .map(address -> new Endpoint(address, at.port()))
        : Optional.of(at);
  }
}
