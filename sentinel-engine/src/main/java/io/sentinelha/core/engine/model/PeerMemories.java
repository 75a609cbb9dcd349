package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.StockMemory;
import java.util.stream.Stream;

/** What the peers have saved about the servers, by their last summaries. */
public record PeerMemories(MonitoredMaster master) {

  /** A dead peer's records may be outdated. But a leader keeps those of a voter that it loses. */
  public Stream<StockMemory> all() {
    return master.peerStates().stream()
        .filter(peer -> peer.peer.link.isOpen() || hasVoted(peer))
        .flatMap(peer -> peer.summary.last().stream())
        .map(GroupSummary::memory);
  }

  private boolean hasVoted(PeerState peer) {
    return master.activeFailover().filter(own -> master.hasVoteOf(peer, own.epoch())).isPresent();
  }
}
