package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.Vouching;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the peers' last summaries show. Once this supervisor has won an election, only its voters
 * count, and only by their answers since.
 */
record PeerReports(MonitoredMaster master) {

  /** The epoch of the present attempt, if its election is won. */
  Optional<Epoch> wonIn() {
    return master
        .activeFailover()
        .filter(own -> !(own instanceof Failover.Electing))
        .map(Failover.Active::epoch);
  }

  /** Whether the leader knows every server and every replica set that a majority knows. */
  boolean areComplete() {
    return master.hasMajority(this::counts);
  }

  boolean isCertain() {
    return isCertain(this::counts);
  }

  /** The same by all peers, so that another election could show it. */
  boolean mayBeCertain() {
    return isCertain(peer -> true);
  }

  private boolean isCertain(Predicate<PeerState> counts) {
    long vouching = master.countVoters(master.stock.memory().vouches(), counts.and(this::vouches));
    return Vouching.isCertain(vouching, master.voters());
  }

  private boolean vouches(PeerState peer) {
    return peer.summary.last().filter(s -> s.memory().vouches() && namesMaster(s)).isPresent();
  }

  boolean doesAnyVouch() {
    return master.stock.memory().vouches() || master.peerStates().stream().anyMatch(this::vouches);
  }

  /**
   * Whether no voter has a later configuration. A peer without a replica set tells that only by its
   * hellos.
   */
  boolean hasLatestConfiguration() {
    return master.hasMajority(peer ->
        counts(peer)
            && sender(peer).map(GroupSummary.Sender::configEpoch).orElse(peer.configEpoch.value())
                <= master.configEpoch.value());
  }

  /** Of this supervisor and its peers, where they have one. */
  List<ReplicaSetRecord> replicaSets() {
    return savedSets().flatMap(Optional::stream).toList();
  }

  /** Whether all have this record. */
  boolean agreeOn(ReplicaSetRecord saved) {
    return savedSets()
        .allMatch(own -> own.filter(r -> r.version().equals(saved.version())).isPresent());
  }

  private Stream<Optional<ReplicaSetRecord>> savedSets() {
    return Stream.concat(
        Stream.of(master.stock.memory().replicaSet()),
        counted()
            .map(peer ->
                peer.summary
                    .last()
                    .filter(this::namesMaster)
                    .flatMap(s -> s.memory().replicaSet())));
  }

  /** The proxies take the largest k of a majority, so the smallest k of another is safe. */
  int confirmations() {
    return counted()
        .flatMap(peer -> sender(peer).stream())
        .mapToInt(GroupSummary.Sender::confirmations)
        .reduce(ownConfirmations(), Math::min);
  }

  int ownConfirmations() {
    return Math.max(1, master.settings().enforcedGuard().syncReplicas());
  }

  /** Whether a supervisor that keeps no replica set could lead or vote. */
  boolean includePeerWithoutReplicaSet() {
    return master.peerStates().stream()
        .anyMatch(peer -> peer.summary.keepsNoReplicaSet() || peer.peer.isRedisSentinel);
  }

  boolean namesMaster(GroupSummary summary) {
    return master.topology.canonicalAddress(summary.master()).equals(master.address());
  }

  static Optional<GroupSummary.Sender> sender(PeerState peer) {
    return peer.summary.last().flatMap(GroupSummary::sender);
  }

  private Stream<PeerState> counted() {
    return master.peerStates().stream().filter(peer -> master.isVoter(peer) && counts(peer));
  }

  /** A redis-sentinel has no summary, so its vote is all that it can answer. */
  private boolean counts(PeerState peer) {
    boolean hasAnswered =
        peer.peer.isRedisSentinel
            ? peer.peer.link.isOpen()
            : peer.summary
                .answer()
                .filter(answer -> wonIn().map(answer.wonIn()::equals).orElse(true))
                .isPresent();
    return hasAnswered && wonIn().map(epoch -> master.hasVoteOf(peer, epoch)).orElse(true);
  }
}
