package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.quorum.roster.NodeName;
import java.time.Duration;

/** Cluster settings for tests. */
final class ClusterSettingsFixture {

  private ClusterSettingsFixture() {}

  /** Of a node of the cluster {@code a}. */
  static ClusterSettings node(String self, Discovery discovery) {
    return node(self, "a", "word", discovery);
  }

  static ClusterSettings node(String self, String cluster, String secret, Discovery discovery) {
    return new ClusterSettings(
        NodeName.parse(self),
        cluster,
        new Secret(secret),
        BusPorts.DEFAULT,
        discovery,
        Duration.ofSeconds(5),
        2,
        2,
        Duration.ZERO,
        Duration.ZERO,
        3);
  }
}
