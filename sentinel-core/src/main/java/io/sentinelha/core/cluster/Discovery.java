package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How a supervisor without a cluster finds other nodes. */
public sealed interface Discovery {

  /** No discovery: the node joins only on an operator's command. */
  record Manual() implements Discovery {}

  /** A fixed list of node names. */
  record Static(List<NodeName> seeds) implements Discovery {
    public Static {
      seeds = List.copyOf(seeds);
    }
  }

  /**
   * The nodes that answer in a multicast group.
   *
   * @param ports the node listens on the first free one, and sends to all
   * @param iface the local address to send from and listen on
   * @param ttl how many routers a datagram may pass; 0 keeps it on this host
   * @param loop whether other nodes on this host receive it
   */
  record Multicast(String group, List<Integer> ports, String iface, int ttl, boolean loop)
      implements Discovery {
    public Multicast {
      ports = List.copyOf(ports);
    }
  }

  /** The records of a DNS name; {@code app} is the part of each node name before the @. */
  record Dns(String name, String app, RecordType type) implements Discovery {}

  /** The type of DNS record to query. */
  enum RecordType {
    A,
    AAAA,
    SRV
  }

  /**
   * The nodes registered in etcd, read through its v3 JSON gateway.
   *
   * @param endpoints tried in this order
   * @param prefix of all keys
   * @param ttl how long the registration of a failed node remains
   * @param authority the CA certificate of the servers; the system's trust store if empty
   * @param certificate the client certificate, with {@code key}
   */
  record Etcd(
      List<URI> endpoints,
      String prefix,
      Duration ttl,
      Optional<Path> authority,
      Optional<Path> certificate,
      Optional<Path> key,
      Optional<Secret> keyPassphrase,
      Optional<EtcdLogin> login)
      implements Discovery {
    public Etcd {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** The credentials for an etcd that has authentication enabled. */
  record EtcdLogin(String user, Secret password) {}

  /**
   * The pods behind a Kubernetes service.
   *
   * @param server the address of the API server
   * @param addressType how the host part of a node name is built
   * @param app the part of each node name before the {@code @}
   * @param suffix appended to host names; may be empty
   * @param notReady whether to include pods that are not ready
   * @param insecure whether to accept any server certificate
   * @param account the directory with the service account's token and CA certificate
   */
  record Kubernetes(
      URI server,
      String service,
      String namespace,
      AddressType addressType,
      String app,
      String suffix,
      boolean notReady,
      boolean insecure,
      Path account)
      implements Discovery {}

  /** How the host part of a pod's node name is built. */
  enum AddressType {
    IP,
    DNS,
    HOSTNAME
  }
}
