package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Converts the Redis Sentinel model's state to what its configuration file would contain. */
final class RedisSavedState {

  private RedisSavedState() {}

  static DurableState of(
      DurableState before, long currentEpoch, Collection<RedisMasterState> masters) {
    return new DurableState(
        before.myId(),
        new Epoch(currentEpoch),
        before.identity(),
        masters.stream().map(RedisSavedState::of).toList());
  }

  /** The persisted election state for a master. */
  static SimulatedSentinel.PersistedElectionState promises(DurableState disk, String masterName) {
    return disk.primaries().stream()
        .filter(p -> p.name().equals(masterName))
        .map(p ->
            new SimulatedSentinel.PersistedElectionState(
                disk.currentEpoch().value(),
                p.leaderEpoch().value(),
                p.configEpoch().value(),
                p.address(),
                p.peers().size() + 1))
        .findFirst()
        .orElseThrow();
  }

  private static DurableState.Primary of(RedisMasterState master) {
    List<Endpoint> replicas = new ArrayList<>();
    for (Endpoint replica : master.replicas.keySet()) {
      replicas.add(replica.equals(master.address()) ? master.node.address : replica);
    }
    return new DurableState.Primary(
        master.name,
        master.address(),
        new Epoch(master.configEpoch),
        new Epoch(master.leaderEpoch),
        master.settings,
        replicas,
        master.peers.values().stream()
            .map(p -> new DurableState.Peer(p.runId, p.address))
            .toList());
  }
}
