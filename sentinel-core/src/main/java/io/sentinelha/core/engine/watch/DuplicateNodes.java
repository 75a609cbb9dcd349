package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Removes replicas that are a known node under another address, except during a failover. */
final class DuplicateNodes {

  private DuplicateNodes() {}

  /** Maps each node's resolved address to the address under which it is known. */
  static Map<Endpoint, Endpoint> byResolvedAddress(Context ctx, WatchedPrimary primary) {
    if (ctx.names.isEmpty()) {
      return Map.of();
    }
    Endpoint master = primary.node().address;
    Map<Endpoint, Endpoint> known = new HashMap<>();
    for (DataNode node : primary.nodes()) {
      known.merge(
          ctx.names.place(node.address),
          node.address,
          (first, next) -> !first.equals(master) && ctx.names.isGone(first) ? next : first);
    }
    return known;
  }

  /** Removes replicas whose address resolves to another node in {@link #byResolvedAddress}. */
  static void removeByAddress(Context ctx, WatchedPrimary primary, Map<Endpoint, Endpoint> known) {
    if (known.isEmpty() || primary.activeFailover().isPresent()) {
      return;
    }
    for (DataNode replica : List.copyOf(primary.replicas())) {
      Endpoint first = known.get(ctx.names.place(replica.address));
      if (first != null && !first.equals(replica.address)) {
        remove(ctx, replica);
      }
    }
  }

  /** If two addresses lead to one process, keeps the one that the master has or lists. */
  static void removeByRunId(Context ctx, WatchedPrimary primary, DataNode reporting) {
    if (primary.activeFailover().isPresent() || primary.drain() != WriteDrain.NONE) {
      return;
    }
    DataNode master = primary.node();
    for (DataNode other : primary.nodes()) {
      if (other.isAliasOf(reporting)) {
        Stream.of(reporting, other)
            .filter(one -> one != master && !master.info().attached().contains(one.address))
            .findFirst()
            .ifPresent(one -> remove(ctx, one));
        return;
      }
    }
  }

  private static void remove(Context ctx, DataNode replica) {
    ctx.announce(Notices.node(Level.NOTICE, "-duplicate-slave", replica.primary, replica));
    replica.primary.forget(replica);
  }
}
