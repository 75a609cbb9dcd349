package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Removes replicas that are a known node under another address, except during a failover. */
record DuplicateNodes(EngineContext ctx, MonitoredMaster master) {

  /** Maps each node's resolved address to the address under which it is known. */
  Map<Endpoint, Endpoint> byResolvedAddress() {
    if (ctx.names.isEmpty()) {
      return Map.of();
    }
    Endpoint current = master.node().address;
    Map<Endpoint, Endpoint> known = new HashMap<>();
    for (DataNode node : master.nodes()) {
      known.merge(
          ctx.names.placeOf(node.address),
          node.address,
          (first, next) -> !first.equals(current) && ctx.names.isSuperseded(first) ? next : first);
    }
    return Collections.unmodifiableMap(known);
  }

  /** Removes replicas whose address resolves to another node in {@link #byResolvedAddress}. */
  void removeByAddress(Map<Endpoint, Endpoint> known) {
    if (known.isEmpty() || master.activeFailover().isPresent()) {
      return;
    }
    for (DataNode replica : List.copyOf(master.replicas())) {
      Endpoint first = known.get(ctx.names.placeOf(replica.address));
      if (first != null && !first.equals(replica.address)) {
        remove(replica);
      }
    }
  }

  /** If two addresses lead to one process, keeps the one that the master has or lists. */
  void removeByRunId(DataNode reporting) {
    if (master.activeFailover().isPresent()) {
      return;
    }
    DataNode current = master.node();
    for (DataNode other : master.nodes()) {
      if (other.isAliasOf(reporting)) {
        Stream.of(reporting, other)
            .filter(one -> one != current && !current.info().attached().contains(one.address))
            .findFirst()
            .ifPresent(this::remove);
        return;
      }
    }
  }

  private void remove(DataNode replica) {
    master.events.publish(EventName.DUPLICATE_SLAVE, replica);
    master.removeReplica(replica);
    master.protocolListeners().forEach(listener -> listener.duplicateRemoved(replica.address));
  }
}
