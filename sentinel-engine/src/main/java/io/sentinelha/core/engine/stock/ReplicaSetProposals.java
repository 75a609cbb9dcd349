package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import io.sentinelha.quorum.stock.ReplicaSetChange;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides when the replica set needs an election, and proposes or accepts the next one. */
record ReplicaSetProposals(EngineContext ctx, MonitoredMaster master) {

  /** Whether an election is needed to save or change the set, or to complete or spread a change. */
  boolean needsElection() {
    Optional<ServerSet> wanted = agreedSet(sets().confirming());
    if (wanted.isEmpty()
        || !new PeerReports(master).isCertain()
        || master.voters() < master.settings().quorum()) {
      return false;
    }
    boolean isUnfinished =
        sets().own().filter(saved -> !saved.isSettled()).isPresent()
            && master.stock.settling().isEmpty()
            && (new InSyncReplicas(ctx, master).whyMembersStay().isEmpty()
                || new ReplicaSetSettling(ctx, master).isOnlyRemoval())
            && ctx.isDue(
                master.stock.configuredAt()
                    + new LeaderPace(ctx, master).atLeast(Timings.UNATTENDED_SWITCH))
            && new InSyncReplicas(ctx, master).all().size() >= wanted.get().confirmations();
    return isUnfinished
        || (!isPresent(wanted.get()) && master.hasMajority(peer -> wish(peer).isPresent()))
        || master.peerStates().stream().anyMatch(this::lacksRecord);
  }

  private boolean isPresent(ServerSet set) {
    return sets().own().map(saved -> sets().canonical(saved.confirming())).equals(Optional.of(set));
  }

  private Optional<ServerSet> agreedSet(ServerSet present) {
    return new InSyncReplicas(ctx, master)
        .wantedSet()
        .map(wanted ->
            ReplicaSetChange.agreed(
                present,
                wanted,
                condition -> master.hasMajority(peer -> wish(peer).filter(condition).isPresent())));
  }

  /** A peer learns of a removal only after the server has left, and has no say in it. */
  private Optional<ServerSet> wish(PeerState peer) {
    return PeerReports.sender(peer)
        .flatMap(GroupSummary.Sender::wanted)
        .map(sets()::canonical)
        .map(new ReplicaRemoval(ctx, master)::withoutLeaving);
  }

  /** Only a summary from after the last configuration is worth another election. */
  private boolean lacksRecord(PeerState peer) {
    return hadOtherRecord(peer)
        && PeerReports.sender(peer)
            .filter(s -> s.configEpoch() == master.configEpoch.value())
            .isPresent()
        && peer.summary.sentAt() > master.stock.configuredAt() + Timings.WATCH_POLL / 2
        && !peer.summary.isPending();
  }

  /** Only a voter accepts a record, and a proxy needs a majority that has the same one. */
  private boolean hadOtherRecord(PeerState peer) {
    Optional<ReplicaSetRecord> theirs = peer.summary.last().flatMap(s -> s.memory().replicaSet());
    return master.isVoter(peer)
        && !peer.isDown()
        && !peer.peer.abstains
        && PeerReports.sender(peer).isPresent()
        && sets().own().isPresent()
        && !theirs
            .map(ReplicaSetRecord::version)
            .equals(sets().own().map(ReplicaSetRecord::version));
  }

  /** Whether this peer's next summary may allow or prevent an election. */
  boolean differsFrom(PeerState peer) {
    Optional<ReplicaSetRecord> theirs = peer.summary.last().flatMap(s -> s.memory().replicaSet());
    return !theirs.equals(sets().own())
        || new InSyncReplicas(ctx, master).wantedSet().filter(set -> !isPresent(set)).isPresent();
  }

  /**
   * A leader is about to announce this master. It leaves the set alone in an ordinary failover, so
   * that the proxies need not learn another one before writes resume.
   */
  void propose(Epoch epoch, DataNode chosen) {
    PeerReports peers = new PeerReports(master);
    if (peers.includePeerWithoutReplicaSet()
        || !master.votes.epoch().equals(epoch)
        || !new GroupFacts(ctx, master).knowsServers()) {
      return;
    }
    Optional<ReplicaSetRecord> latest =
        peers.replicaSets().stream().max(Comparator.comparingLong(ReplicaSetRecord::epoch));
    ServerSet present =
        latest.map(ReplicaSetRecord::confirming).map(sets()::here).orElseGet(sets()::known);
    boolean isKept = chosen == master.node();
    ServerSet agreed = agreedSet(present).filter(any -> isKept).orElse(present);
    ServerSet wanted =
        agreed.union(new ServerSet(List.of(ReplicaSets.name(chosen)), agreed.confirmations()));
    boolean isUnchanged =
        latest
            .map(saved -> saved.isSettled() && peers.agreeOn(saved) && isPresent(wanted))
            .orElse(!isKept);
    // The peer for which this election is held may be the last to answer.
    if (!isUnchanged || (isKept && master.peerStates().stream().anyMatch(this::hadOtherRecord))) {
      ReplicaSetRecord proposal =
          ReplicaSetRecord.propose(epoch.value(), ctx.myId, wanted, sets().forFailover());
      sets().save(proposal);
      new ReplicaSetSettling(ctx, master).begin(epoch, proposal);
    }
  }

  /** Accepts a leader's proposal, or forgets the record if not all supervisors would respect it. */
  void run() {
    if (!master.settings().isLossless() || new PeerReports(master).includePeerWithoutReplicaSet()) {
      master.remember(master.stock.memory().withReplicaSet(Optional.empty()));
    } else {
      new MasterTrust(ctx, master)
          .proposal()
          .flatMap(StockMemory::replicaSet)
          .filter(offer -> offer.epoch() == master.configEpoch.value())
          .filter(offer ->
              master.votes.equals(new Votes(new Epoch(offer.epoch()), Optional.of(offer.leader()))))
          .filter(offer ->
              !sets().own().map(ReplicaSetRecord::version).equals(Optional.of(offer.version())))
          .ifPresent(sets()::save);
    }
  }

  private ReplicaSets sets() {
    return new ReplicaSets(ctx, master);
  }
}
