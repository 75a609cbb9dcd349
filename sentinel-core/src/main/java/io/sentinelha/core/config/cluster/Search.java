package io.sentinelha.core.config.cluster;

import java.util.Locale;

/** The values of {@code cluster.discovery}. */
enum Search {
  MANUAL,
  STATIC,
  MCAST,
  DNS,
  ETCD,
  K8S;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the number of nodes is unknown in advance, so that no majority can be derived. */
  boolean isOpen() {
    return this != MANUAL && this != STATIC;
  }
}
