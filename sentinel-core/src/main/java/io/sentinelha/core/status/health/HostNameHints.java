package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Remedy;
import java.util.Map;
import java.util.Optional;

/**
 * Adds what is known about DNS to a finding about a failed connection to a host name. A name that
 * does not resolve, or has an old address, looks like a dead server or a firewall.
 */
final class HostNameHints {

  private HostNameHints() {}

  /** For a finding that a replica is down, or does not replicate. */
  static Finding ofReplica(MasterFacts facts, NodeView replica, Finding finding) {
    if (replica.isDown()) {
      return Rejections.of(facts, replica).isPresent()
          ? finding
          : ofUnreachable(facts, replica.address(), finding);
    }
    Upstream upstream = replica.info().upstream();
    boolean isConnecting = !replica.info().status().isUp() && !upstream.sync().isRunning();
    return upstream
        .host()
        .filter(host -> isConnecting && HostName.isName(host))
        .map(host -> hinted(facts, host, finding, "the replica"))
        .orElse(finding);
  }

  /** For a finding that this supervisor cannot reach a node or peer. */
  static Finding ofUnreachable(MasterFacts facts, Endpoint at, Finding finding) {
    return HostName.isName(at.host())
        ? hinted(facts, at.host(), finding, "the supervisors")
        : finding;
  }

  private static Finding hinted(MasterFacts facts, String host, Finding finding, String caller) {
    Observations.Network network = facts.observed().network();
    Optional<String> address = lookUp(network.addresses(), host);
    Optional<String> failure = lookUp(network.lookupFailures(), host);
    if (failure.isPresent()) {
      String last = address.map(known -> ", and its last address was " + known).orElse("");
      return Remedy.of(finding)
          .after("if %s is running, repair DNS or that name's record. Otherwise, ".formatted(host))
          .replacingThatOf(finding)
          .withText(
              "%s; the name %s does not resolve (%s)%s"
                  .formatted(finding.text(), host, TextValidator.printable(failure.get()), last));
    }
    String here = address.map(known -> " (it resolves to " + known + " here)").orElse("");
    return Remedy.of(finding)
        .after(
            "if %s has moved, check that DNS gives %s its new address%s; a cache can keep the old one. Otherwise, "
                .formatted(host, caller, here))
        .replacingThatOf(finding);
  }

  static Optional<String> lookUp(Map<String, String> byName, String host) {
    return Optional.ofNullable(byName.getOrDefault(host, byName.get(HostName.comparable(host))));
  }
}
