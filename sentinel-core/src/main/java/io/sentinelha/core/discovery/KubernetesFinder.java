package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.discovery.ServiceEndpoints.PodAddress;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Discovers nodes from the endpoints of a Kubernetes service. */
final class KubernetesFinder implements NodeFinder {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Discovery.Kubernetes settings;
  private final boolean isOwnAddressV6;
  private final ServiceEndpoints endpoints;
  private final NodeNameExtractor extractor = new NodeNameExtractor();
  private final WarnOnceLog warnings = new WarnOnceLog();

  KubernetesFinder(NodeName self, Discovery.Kubernetes settings, Duration timeout) {
    this.settings = settings;
    this.isOwnAddressV6 = !self.host().matches("(\\d+[-.]){3}\\d+(\\..*)?");
    this.endpoints = new ServiceEndpoints(settings, timeout);
  }

  @Override
  public List<NodeName> find() throws IOException {
    try {
      return extractor.names(usable(endpoints.read()), this::name);
    } catch (IOException e) {
      throw new IOException(
          "cannot get the Kubernetes endpoints of %s (%s): %s"
              .formatted(service(), settings.server(), e.getMessage()),
          e);
    }
  }

  private String service() {
    return settings.namespace() + "/" + settings.service();
  }

  private List<PodAddress> usable(List<PodAddress> all) {
    List<PodAddress> ready =
        all.stream().filter(pod -> pod.isReady() || settings.notReady()).toList();
    if (ready.isEmpty()) {
      warnings.warn(
          "no pods found",
          service(),
          all.isEmpty()
              ? "the service selects no pods, or does not exist"
              : "no pod is ready: set publishNotReadyAddresses, or discover not-ready pods too");
    }
    // A dual-stack service lists each pod twice, but a member has only one name.
    List<PodAddress> ownFamily =
        ready.stream().filter(pod -> pod.ip().contains(":") == isOwnAddressV6).toList();
    return ownFamily.isEmpty() || settings.addressType() == Discovery.AddressType.HOSTNAME
        ? ready
        : ownFamily;
  }

  /** Must match the node name that the pod is configured with. */
  private NodeName name(PodAddress address) {
    String host =
        switch (settings.addressType()) {
          case IP -> address.ip();
          case DNS -> qualify(address.ip().replace('.', '-').replace(':', '-'), "");
          case HOSTNAME -> qualify(hostname(address), settings.service() + ".");
        };
    return new NodeName(settings.app(), host, 0);
  }

  /** Without a suffix, other nodes could not resolve the host name. */
  private String qualify(String host, String service) {
    if (settings.suffix().isEmpty()) {
      throw new IllegalArgumentException(
          "'"
              + host
              + "' is not a full host name: set the suffix, usually pod.cluster.local or"
              + " svc.cluster.local");
    }
    return host + "." + service + settings.namespace() + "." + settings.suffix();
  }

  private static String hostname(PodAddress address) {
    String hostname = address.hostname();
    if (hostname.isEmpty()) {
      throw new IllegalArgumentException(
          "the pod at "
              + address.ip()
              + " has no hostname: pods of a StatefulSet"
              + " with this service as their serviceName have one");
    }
    return hostname;
  }
}
