package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;

/**
 * Ends a disagreement within one epoch, which no hello can. It arises from a forced failover in a
 * partition, a loss of state, or a changed {@code monitor} line. The majority re-elects its master
 * once the other one replicates from it or is down, so that the decision erases nothing.
 */
public record EpochTie(EngineContext ctx, MonitoredMaster master) {

  /**
   * Starts that election. A protocol that re-elects its master anyway only asks {@link #exists}.
   */
  public void run() {
    if (exists()
        && master.isIdle()
        && master.node().isReachable()
        && master.node().countsAsMaster()
        && new Candidacy(ctx, master).isDue(0)) {
      new MasterReelection(ctx, master).start();
    }
  }

  public boolean exists() {
    // Before the first failover, different masters are otherwise the operator's configuration.
    return (master.configEpoch.isAfter(Epoch.ZERO) || master.isMovedByLine())
        && master.peerStates().stream().anyMatch(this::namesReplica)
        && master.hasMajority(peer -> master.names(peer, master.current()));
  }

  private boolean namesReplica(PeerState peer) {
    return !peer.named.equals(master.address())
        && master
            .replica(master.topology.canonicalAddress(peer.named))
            .filter(node -> master.names(peer, node))
            .filter(node -> node.isDown() || (node.isReplicaOfMaster() && node.info().isLinked()))
            .isPresent();
  }
}
