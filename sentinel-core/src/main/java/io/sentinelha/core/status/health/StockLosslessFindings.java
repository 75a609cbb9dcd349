package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.ProxyHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks what a lossless group of Redis or Valkey needs besides its supervisors.
 *
 * @param proxies their reports, by id
 * @param hasHadProxy whether a proxy of the group has reported since this supervisor started
 * @param directWriters the hosts whose clients write past the proxies; empty if that is not known
 */
public record StockLosslessFindings(
    PrimaryView master,
    Map<String, ProxyHealth> proxies,
    boolean hasHadProxy,
    Function<NodeView, Start> starts,
    Optional<List<String>> directWriters) {

  /** How a server's current process began. */
  public enum Start {
    WITHOUT_ROLE,
    WITH_ROLE,
    UNKNOWN
  }

  private static final int MAX_NAMED_HOSTS = 3;

  public List<Finding> all() {
    if (master.stock().isEmpty()) {
      return List.of();
    }
    if (!master.node().info().isKnown()) {
      return Stream.concat(
              Stream.of(unverified("the master", "it has not answered yet", "start it")),
              master.nodes().flatMap(node -> start(node).stream()))
          .toList();
    }
    List<Finding> found = new ArrayList<>();
    if (registered().findAny().isEmpty()) {
      found.add(noProxy());
    }
    registered().forEach(proxy -> waiting(proxy).ifPresent(found::add));
    bypass().ifPresent(found::add);
    master.nodes().forEach(node -> start(node).ifPresent(found::add));
    replicas().ifPresent(found::add);
    return List.copyOf(found);
  }

  /** A group that has never had a proxy may be meant for clients that send WAIT. */
  private Finding noProxy() {
    Finding finding =
        FindingCode.LOSSLESS_NO_WAIT.warning(
            "no proxy is running, so only writes that a client confirms with WAIT are lossless",
            "start a proxy, and connect the clients to it");
    return hasHadProxy ? finding : finding.asNote().about("that all clients send WAIT");
  }

  private Stream<ProxyState.Status> registered() {
    return master.proxies().registered().stream().map(ProxyState.Registration::status);
  }

  private int needed() {
    return master.settings().enforcedGuard().syncReplicas();
  }

  private Optional<Finding> waiting(ProxyState.Status proxy) {
    ProxyHealth health = proxies.get(proxy.id());
    if (health == null) {
      return Optional.of(
          unverified(
              "wait-replicas of " + proxy.address(),
              "that proxy has not reported it",
              "allow its user SENTINEL PROXY on the supervisors"));
    }
    if (health.waitReplicas() >= needed()) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.LOSSLESS_NO_WAIT
            .warning(
                "the proxy %s has wait-replicas %s, so a failover can lose its clients' writes"
                    .formatted(proxy.address(), health.waitReplicas()),
                "remove wait-replicas from its file, and reload it")
            .about(proxy.address()));
  }

  private Optional<Finding> start(NodeView node) {
    String how = "with the start hook, or with --replicaof 127.0.0.1 0 on its command line";
    return switch (starts.apply(node)) {
      case WITHOUT_ROLE -> Optional.empty();
      case WITH_ROLE ->
          Optional.of(
              FindingCode.LOSSLESS_START_ROLE
                  .warning(
                      node.address()
                          + " has restarted with a role, so a loss of its data could reach the other servers",
                      "while the others are up, restart it " + how)
                  .about(node.address()));
      case UNKNOWN ->
          Optional.of(
              unverified(
                  "the start of " + node.address(),
                  "it has not been seen to start without a role",
                  "none if it starts " + how));
    };
  }

  private Optional<Finding> replicas() {
    if (master.replicas().size() <= needed()) {
      return Optional.of(
          FindingCode.LOSSLESS_INACTIVE.warning(
              "a replica is missing: a lossless group needs %s, and has %s"
                  .formatted(needed() + 1, master.replicas().size()),
              "add a replica"));
    }
    // A server that has left the replica set is awaited by no failover.
    List<Endpoint> members = master.stock().map(StockView::members).orElse(List.of());
    List<String> down =
        master.replicas().stream()
            .filter(replica -> members.contains(replica.address()))
            .filter(replica -> replica.isDown() || awaitsRole(master, replica))
            .map(r -> "replica " + r.address() + (r.isDown() ? " is down" : " has no role"))
            .toList();
    // Only advice, because such a replica has a warning of its own.
    return Optional.of(
            FindingCode.LOSSLESS_INACTIVE.advice(
                String.join(" and ", down) + ", so a failover would wait",
                "start or repair the replicas, and let them catch up"))
        .filter(any -> down.size() >= needed());
  }

  private Optional<Finding> bypass() {
    if (directWriters.isEmpty()) {
      return Optional.of(
          unverified(
              "that all clients use a proxy",
              "the master's clients could not be listed, or be told from those of the proxies",
              "none if only proxies, replicas and supervisors can reach the servers"));
    }
    List<String> direct = directWriters.get();
    String hosts =
        direct.stream().limit(MAX_NAMED_HOSTS).collect(Collectors.joining(", "))
            + (direct.size() > MAX_NAMED_HOSTS ? " and other hosts" : "");
    return Optional.of(
            FindingCode.LOSSLESS_BYPASSED.warning(
                "clients on "
                    + hosts
                    + " write past the proxies, so a failover can lose their writes",
                "connect them to a proxy, unless they confirm each write with WAIT"))
        .filter(any -> !direct.isEmpty());
  }

  private static Finding unverified(String what, String why, String remedy) {
    return FindingCode.LOSSLESS_UNVERIFIED
        .advice("cannot verify " + what + ": " + why, remedy)
        .about(what);
  }

  /** A manual REPLICAOF for such a node could erase confirmed writes, so no remedy offers one. */
  static boolean awaitsRole(PrimaryView master, NodeView node) {
    return master.stock().isPresent()
        && node.reportedRole() == Role.REPLICA
        && node.follows().filter(other -> !other.isReachable()).isPresent();
  }
}
