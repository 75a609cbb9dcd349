package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.stock.Commit;
import java.util.Optional;

/**
 * Asks the voters whether this supervisor is still their leader, as {@link Commit} requires before
 * a server gets a role.
 *
 * @param needsConfiguration whether they must also have saved the master of this epoch
 */
record MajorityCheck(
    EngineContext ctx, MonitoredMaster master, Epoch epoch, boolean needsConfiguration) {

  /** A vote request for epoch 0 is never granted, and its answer has the last vote. */
  void ask() {
    for (PeerState peer : master.peerStates()) {
      LinkRequest.IsDown query =
          new LinkRequest.IsDown(
              master.id, master.addressFor(peer, master.address()), 0, Optional.of(ctx.myId));
      if (hasSaved(peer) && peer.beginQuery(ctx, Timings.DECISION_POLL, query)) {
        peer.lastVoteRequested(master.stock.tick());
        peer.peer.link.send(query, master.settings().renamedCommands());
      }
    }
  }

  boolean isPassed() {
    return isPassedAfter(Long.MIN_VALUE);
  }

  boolean mayAssignRole(DataNode node) {
    return node.link.isOpen()
        && node.fence.withoutMasterSince().stream().anyMatch(this::isPassedAfter);
  }

  private boolean isPassedAfter(long tick) {
    return isLeader()
        && master.hasMajority(peer ->
            peer.lastVote()
                .filter(vote -> Commit.counts(hasSaved(peer), isForThis(vote)))
                .filter(vote ->
                    Commit.mayAssignRole(
                        tick, needsConfiguration ? master.stock.announcedAt() : vote.askedAt()))
                .isPresent());
  }

  /** Whether too many supervisors are down, or have voted again. */
  boolean isHopeless() {
    return !isLeader()
        || !master.hasMajority(
            peer -> !peer.isDown() && peer.lastVote().map(this::isForThis).orElse(true));
  }

  private boolean isLeader() {
    return master.votes.epoch().equals(epoch);
  }

  /** A supervisor sends a hello only with what it has saved. */
  private boolean hasSaved(PeerState peer) {
    return !needsConfiguration
        || (master.configEpoch.equals(epoch) && master.names(peer, master.current()));
  }

  private boolean isForThis(PeerState.LastVote vote) {
    return vote.epoch() == epoch.value() && vote.candidate().equals(ctx.myId);
  }
}
