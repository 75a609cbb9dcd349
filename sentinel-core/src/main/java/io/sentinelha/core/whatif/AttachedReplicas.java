package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Matches the replicas that a master lists with those that the supervisors know. */
final class AttachedReplicas {

  private AttachedReplicas() {}

  /**
   * The line of each known replica. The supervisors may know a replica under another host than the
   * master does; such a replica gets a line that is left over.
   */
  static Map<Endpoint, ListedReplica> of(PrimaryView master) {
    Map<Endpoint, ListedReplica> lines = new LinkedHashMap<>();
    for (ListedReplica line : master.node().info().replication().listed()) {
      if (!line.isSnapshotChannel() && line.lagSeconds() >= 0) {
        line.address().ifPresent(address -> lines.put(address, line));
      }
    }
    Map<Endpoint, ListedReplica> known = new HashMap<>();
    for (NodeView replica : master.replicas()) {
      Optional.ofNullable(lines.remove(replica.address()))
          .ifPresent(line -> known.put(replica.address(), line));
    }
    for (NodeView replica : master.replicas()) {
      if (!known.containsKey(replica.address())
          && !replica.isDown()
          && replica.info().status().isUp()) {
        lines.values().stream()
            .filter(line -> line.port() == replica.address().port() && !known.containsValue(line))
            .findFirst()
            .ifPresent(line -> known.put(replica.address(), line));
      }
    }
    return known;
  }
}
