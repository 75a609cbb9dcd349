package io.sentinelha.core.config.cluster;

import java.util.Locale;

/** The values of {@code cluster.discovery}. */
enum DiscoveryMethod {
  MANUAL,
  STATIC,
  MCAST,
  DNS,
  ETCD,
  K8S;

  String configName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the number of nodes is unknown in advance, so that no majority can be derived. */
  boolean hasUnknownSize() {
    return this != MANUAL && this != STATIC;
  }
}
