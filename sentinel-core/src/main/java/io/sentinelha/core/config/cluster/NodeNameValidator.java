package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.Discovery.AddressType;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.quorum.roster.NodeName;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that {@code node.name} matches the name under which discovery reports this supervisor.
 * Otherwise peers could not connect, and the supervisor would mistake itself for a peer.
 */
record NodeNameValidator(ClusterDraft draft, NodeName self, ClusterProblems problems) {

  void check() {
    switch (draft.get(ClusterKeys.DISCOVERY)) {
      case STATIC -> checkAgainstSeeds();
      case DNS -> checkAgainstDns();
      case K8S -> checkAgainstKubernetes();
      default -> {} // These methods publish the configured name.
    }
  }

  private void checkAgainstSeeds() {
    if (draft.isInvalid(ClusterKeys.SEEDS)) {
      return;
    }
    String seeds = ClusterKeys.SEEDS.name();
    if (draft.seeds().isEmpty()) {
      problems.warn(ClusterKeys.DISCOVERY, "static has no seeds: list the members in " + seeds, "");
    } else if (!draft.seeds().contains(draft.withPort(self))) {
      String rule = "is not among " + seeds + ": check that both use the same spelling";
      problems.warn(ClusterKeys.NODE, rule, self);
    }
  }

  private void checkAgainstDns() {
    startsWith(ClusterKeys.DNS_APP);
    RecordType type = draft.get(ClusterKeys.DNS_TYPE);
    if (draft.isInvalid(ClusterKeys.DNS_TYPE)) {
      return;
    }
    String typed = ClusterKeys.DNS_TYPE.name() + " " + type.name().toLowerCase(Locale.ROOT);
    switch (type) {
      case A -> requireHost(isAddress() && !isV6(), "its IPv4 address", typed);
      case AAAA -> requireHost(isV6(), "its IPv6 address", typed);
      case SRV -> requireHost(!isAddress(), "the host name of its SRV record", typed);
    }
  }

  private void checkAgainstKubernetes() {
    startsWith(ClusterKeys.K8S_APP);
    AddressType type = draft.get(ClusterKeys.K8S_TYPE);
    String typed = ClusterKeys.K8S_TYPE.name() + " " + type.name().toLowerCase(Locale.ROOT);
    if (draft.isInvalid(ClusterKeys.K8S_TYPE) || draft.isInvalid(ClusterKeys.K8S_SUFFIX)) {
      return;
    }
    if (type == AddressType.IP) {
      requireHost(isAddress(), "the pod's address", typed);
      return;
    }
    Optional<String> suffix = draft.find(ClusterKeys.K8S_SUFFIX);
    if (suffix.isEmpty()) {
      String usual = type == AddressType.DNS ? "pod.cluster.local" : "svc.cluster.local";
      String rule =
          "needs "
              + ClusterKeys.K8S_SUFFIX.name()
              + " too, usually "
              + usual
              + ", to make full names";
      problems.error(ClusterKeys.K8S_TYPE, rule, "");
    } else if (type == AddressType.DNS || draft.isSet(ClusterKeys.K8S_SERVICE)) {
      String service = type == AddressType.DNS ? "" : draft.get(ClusterKeys.K8S_SERVICE) + ".";
      String end = "." + service + draft.get(ClusterKeys.K8S_NAMESPACE) + "." + suffix.get();
      boolean matches = self.host().endsWith(end.toLowerCase(Locale.ROOT));
      requireHost(matches, "a host name that ends in " + end, typed);
    }
  }

  private void startsWith(ClusterKey<String> app) {
    Optional<String> name = draft.find(app);
    if (name.isPresent() && !name.get().equals(self.name())) {
      String start = "'" + name.get() + "@'";
      error("must begin with " + start + ": peers derive its name from " + app.name());
    }
  }

  private void requireHost(boolean matches, String host, String reason) {
    if (!matches) {
      error("must have " + host + " after the '@': peers derive its name from '" + reason + "'");
    }
  }

  private void error(String rule) {
    problems.error(ClusterKeys.NODE, rule, self);
  }

  private boolean isAddress() {
    return IpLiteral.canonical(self.host()).isPresent() || isV6();
  }

  private boolean isV6() {
    return self.host().indexOf(':') >= 0;
  }
}
