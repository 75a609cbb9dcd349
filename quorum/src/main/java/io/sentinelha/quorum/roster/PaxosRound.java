package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The proposer's state in one Paxos round for the next roster version. If another change may
 * already be agreed, the round completes that change instead.
 *
 * @param wanted the change to propose if no acceptor reports an earlier one
 * @param needed the quorum size
 * @param promises by acceptor id
 * @param proposal empty until a quorum has promised
 * @param accepted the ids of the acceptors that accepted the proposal
 */
record PaxosRound(
    long version,
    ProposalNumber attempt,
    RosterChange wanted,
    int needed,
    Map<String, ClusterMessage.Promise> promises,
    Optional<ClusterMessage.Accept> proposal,
    Set<String> accepted) {

  PaxosRound {
    promises = Collections.unmodifiableMap(new LinkedHashMap<>(promises));
    accepted = Collections.unmodifiableSet(new TreeSet<>(accepted));
  }

  static PaxosRound begin(long version, ProposalNumber attempt, RosterChange wanted, int needed) {
    return new PaxosRound(version, attempt, wanted, needed, Map.of(), Optional.empty(), Set.of());
  }

  ClusterMessage.Prepare prepare() {
    return new ClusterMessage.Prepare(version, attempt);
  }

  private boolean isAbout(long otherVersion, ProposalNumber otherAttempt) {
    return otherVersion == version && otherAttempt.equals(attempt);
  }

  /** Counts a promise, and chooses the proposal once a quorum has promised. */
  PaxosRound promised(String from, ClusterMessage.Promise promise) {
    if (!isAbout(promise.version(), promise.attempt()) || proposal.isPresent()) {
      return this;
    }
    Map<String, ClusterMessage.Promise> more = new LinkedHashMap<>(promises);
    more.put(from, promise);
    Optional<ClusterMessage.Accept> next =
        more.size() < needed ? Optional.empty() : Optional.of(proposal(List.copyOf(more.values())));
    return new PaxosRound(version, attempt, wanted, needed, more, next, accepted);
  }

  private ClusterMessage.Accept proposal(List<ClusterMessage.Promise> all) {
    Optional<AcceptorState.Acceptance> last =
        all.stream()
            .flatMap(p -> p.accepted().stream())
            .max(Comparator.comparing(AcceptorState.Acceptance::attempt));
    Epoch floor = last.map(AcceptorState.Acceptance::floor).orElse(Epoch.ZERO);
    for (ClusterMessage.Promise promise : all) {
      floor = floor.max(promise.voted());
    }
    RosterChange change = last.map(AcceptorState.Acceptance::change).orElseGet(() -> founders(all));
    return new ClusterMessage.Accept(version, attempt, change, floor);
  }

  /** The nodes that promise in a founding round become the first members. */
  private RosterChange founders(List<ClusterMessage.Promise> all) {
    if (!(wanted instanceof RosterChange.Bootstrap found)) {
      return wanted;
    }
    List<ClusterMember> members = new ArrayList<>();
    TreeMap<String, String> shared = new TreeMap<>();
    for (ClusterMessage.Promise promise : all) {
      promise.offer().ifPresent(offer -> members.add(offer.member()));
      promise.offer().ifPresent(offer -> offer.shared().forEach(shared::putIfAbsent));
    }
    members.sort(Comparator.comparing(ClusterMember::name).thenComparing(ClusterMember::id));
    return new RosterChange.Bootstrap(found.cluster(), members, shared);
  }

  PaxosRound accepted(String from, ClusterMessage.Accepted answer) {
    if (!isAbout(answer.version(), answer.attempt()) || proposal.isEmpty()) {
      return this;
    }
    Set<String> more = new TreeSet<>(accepted);
    more.add(from);
    return new PaxosRound(version, attempt, wanted, needed, promises, proposal, more);
  }

  /** The agreed change, once a quorum has accepted it. */
  Optional<ClusterMessage.Agreed> agreed() {
    return accepted.size() < needed
        ? Optional.empty()
        : proposal.map(p -> new ClusterMessage.Agreed(version, p.change(), p.floor()));
  }
}
