package io.sentinelha.core.config.cluster;

import java.util.Locale;

/** The ways of looking for others, as {@code cluster.discovery} names them. */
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

  /** Whether it can find any number of nodes, so that nobody knows what more than half is. */
  boolean isOpen() {
    return this != MANUAL && this != STATIC;
  }
}
