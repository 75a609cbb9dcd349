package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;

/**
 * Ends a disagreement within one epoch, which no hello can. It arises from a forced failover in a
 * partition, or after a loss of state. The majority re-elects its master, once the other one
 * replicates from it, so that the decision erases nothing.
 */
public record EpochTie(EngineContext ctx, MonitoredMaster master) {

  /** In a lossless group of stock servers, {@code RedisAttachment} starts the election. */
  public void run() {
    if (exists()
        && Fencing.of(master) == Fencing.NONE
        && master.isIdle()
        && master.node().isReachable()
        && master.node().countsAsMaster()
        && new Candidacy(ctx, master).isDue(0)) {
      new MasterReelection(ctx, master).start();
    }
  }

  boolean exists() {
    return master.configEpoch.isAfter(Epoch.ZERO)
        && master.peerStates().stream().anyMatch(this::namesReplica)
        && master.hasMajority(peer -> isInEpoch(peer) && named(peer).equals(master.address()));
  }

  private boolean namesReplica(PeerState peer) {
    return isInEpoch(peer)
        && master
            .replica(named(peer))
            .filter(node -> node.isReplicaOfMaster() && node.info().isLinked())
            .isPresent();
  }

  private boolean isInEpoch(PeerState peer) {
    return !peer.isDown() && peer.configEpoch.equals(master.configEpoch);
  }

  private Endpoint named(PeerState peer) {
    return master.topology.canonicalAddress(peer.named);
  }
}
