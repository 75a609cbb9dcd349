package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Where a supervisor that is in no cluster looks for others. */
public sealed interface Discovery {

  /** Nowhere: only a command makes it join. */
  record Manual() implements Discovery {}

  /** Among these names. */
  record Static(List<NodeName> seeds) implements Discovery {
    public Static {
      seeds = List.copyOf(seeds);
    }
  }

  /**
   * Among those who answer in a multicast group.
   *
   * @param group its address
   * @param ports the first that is free is listened on; all are called
   * @param iface the local address to send from and to listen on
   * @param ttl how many routers a datagram may pass; 0 keeps it on this host
   * @param loop whether other nodes on this host hear it
   */
  record Multicast(String group, List<Integer> ports, String iface, int ttl, boolean loop)
      implements Discovery {
    public Multicast {
      ports = List.copyOf(ports);
    }
  }

  /**
   * Among the addresses of a DNS name.
   *
   * @param name asked for
   * @param app the part before the {@code @} of everybody's name
   * @param type of the records
   */
  record Dns(String name, String app, RecordType type) implements Discovery {}

  /** The DNS records that are asked for. */
  enum RecordType {
    A,
    AAAA,
    SRV
  }

  /**
   * Among those who have registered in etcd, by its v3 JSON gateway.
   *
   * @param endpoints tried in this order
   * @param prefix in front of all keys
   * @param ttl after which a node that died is no longer registered
   * @param authority the certificate that signed the servers'; the system's when empty
   * @param certificate and {@code key}: shown to the servers
   */
  record Etcd(
      List<URI> endpoints,
      String prefix,
      Duration ttl,
      Optional<Path> authority,
      Optional<Path> certificate,
      Optional<Path> key)
      implements Discovery {
    public Etcd {
      endpoints = List.copyOf(endpoints);
    }
  }

  /**
   * Among the pods behind a Kubernetes service.
   *
   * @param server the API's address
   * @param service whose endpoints are read
   * @param namespace it is in
   * @param addressType what the part behind the {@code @} is made of
   * @param app the part before it
   * @param suffix behind names of hosts; may be empty
   * @param notReady whether pods that are not ready are found too
   * @param insecure whether the server's certificate need not be one that is trusted
   * @param account the folder with the service account's token and authority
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

  /** What the name of a pod's host is made of. */
  enum AddressType {
    IP,
    DNS,
    HOSTNAME
  }
}
