package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import java.util.Comparator;
import java.util.Optional;

/**
 * Staggers the candidates of an election. All supervisors derive the same order from the master's
 * name, and each waits one turn for every peer before it. A turn is long enough for that peer to
 * save its own vote and request the others, so that the first election is rarely split.
 */
record ElectionStagger(EngineContext ctx, MonitoredMaster master) {

  private static final long SAVES_IN_TURN = 3;
  private static final long BATCHES_IN_TURN = 6;

  /** Under load, a second candidate only adds work, so a peer that sees the need gets longer. */
  private static final long VOTES_IN_TURN = 3;

  /** How long this supervisor leaves the election to the peers before it. */
  long delayMillis() {
    Comparator<String> order = order(master.name);
    long underLoad = Math.max(ctx.throttle.voteMillis(), BATCHES_IN_TURN * master.batchMillis());
    long shortTurn = Math.max(Timings.FASTEST_POLL, underLoad);
    long turn =
        Math.max(Math.max(turnMillis(), underLoad), VOTES_IN_TURN * ctx.throttle.voteMillis());
    long turns =
        master.peerStates().stream()
            .filter(peer -> peer.peer.isSentinelHa && mayBeCandidate(peer))
            .filter(peer -> order.compare(peer.peer.runId, ctx.myId) < 0)
            .mapToLong(peer -> isLikelyCandidate(peer) ? turn : shortTurn)
            .sum();
    return Math.min(Timings.LONGEST_STAGGER, turns);
  }

  /**
   * A peer whose connection is only being replaced, as under overload, may still be a candidate.
   */
  private static boolean mayBeCandidate(PeerState peerState) {
    MonitorLink link = peerState.peer.link;
    return link.isOpen() || (!peerState.isDown() && !link.isRefused());
  }

  /** A peer that has voted for this supervisor waits for it, even if that attempt has failed. */
  private boolean isLikelyCandidate(PeerState peer) {
    boolean awaitsUs =
        peer.votedFor().equals(Optional.of(ctx.myId)) && peer.votedIn().isAfter(master.configEpoch);
    boolean seesNeed = peer.reportedDown() || !master.isDown();
    return master.electionTimer.splitMillis().isPresent()
        || (seesNeed && !awaitsUs && !peer.peer.abstains);
  }

  /** A split election has shown how long a save and a request take now, as under overload. */
  private long turnMillis() {
    long saves = SAVES_IN_TURN * ctx.durability.saveMillis();
    long measured = 2 * master.electionTimer.splitMillis().orElse(0);
    return Math.max(Timings.TURN, Math.max(saves, measured));
  }

  private static Comparator<String> order(String masterName) {
    int seed = 31 * masterName.hashCode();
    return Comparator.<String>comparingInt(id -> (seed + id.hashCode()) * 0x9E3779B9)
        .thenComparing(Comparator.naturalOrder());
  }
}
