package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.ProxyHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds processes that are at or near their {@code maxclients}. */
public final class ClientLimits {

  /** For a supervisor. */
  public static final String REMEDY =
      "close the connections that applications have leaked (CLIENT LIST shows them), or raise maxclients in its file and restart it";

  private ClientLimits() {}

  /** The text lacks its subject, like all that a supervisor reports about itself. */
  public static Optional<Finding> ofSupervisor(long connected, long limit) {
    return of("", connected, limit, REMEDY);
  }

  static Optional<Finding> ofProxy(String who, ProxyHealth health) {
    return of(
        who + " ",
        health.clients(),
        health.maxClients(),
        "close client connections, add proxies, or raise maxclients in its file and reload it");
  }

  /** A master at its limit has a finding in {@link WriteFindings}. */
  static List<Finding> ofNodes(MasterFacts facts) {
    List<Finding> found = new ArrayList<>();
    for (NodeView node : facts.master().nodes().filter(n -> !n.isDown()).toList()) {
      NodeFacts info = node.info();
      long limit = info.clients().limit();
      long connected = info.clients().connected() + info.replication().connections().orElse(0);
      if (connected < limit || !node.isPrimary()) {
        near(
                node.address() + " ",
                connected,
                limit,
                "close client connections, or raise maxclients on every server")
            .ifPresent(finding -> found.add(finding.about(node.address())));
      }
    }
    return found;
  }

  private static Optional<Finding> of(String who, long connected, long limit, String remedy) {
    if (limit > 0 && connected >= limit) {
      return Optional.of(
          FindingCode.CLIENTS_REFUSED.warning(
              who + "refuses new connections: it has reached maxclients (" + limit + ")", remedy));
    }
    return near(who, connected, limit, remedy);
  }

  private static Optional<Finding> near(String who, long connected, long limit, String remedy) {
    if (limit <= 0 || 10 * connected < 9 * limit) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.NEAR_MAX_CLIENTS.note(
            "%shas %s connections, and its maxclients is %s".formatted(who, connected, limit),
            remedy));
  }
}
