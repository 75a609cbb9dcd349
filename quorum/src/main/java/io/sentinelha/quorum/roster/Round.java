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
record Round(
    long version,
    Attempt attempt,
    Change wanted,
    int needed,
    Map<String, Message.Promise> promises,
    Optional<Message.Accept> proposal,
    Set<String> accepted) {

  Round {
    promises = Collections.unmodifiableMap(new LinkedHashMap<>(promises));
    accepted = Collections.unmodifiableSet(new TreeSet<>(accepted));
  }

  static Round begin(long version, Attempt attempt, Change wanted, int needed) {
    return new Round(version, attempt, wanted, needed, Map.of(), Optional.empty(), Set.of());
  }

  Message.Prepare question() {
    return new Message.Prepare(version, attempt);
  }

  private boolean isAbout(long otherVersion, Attempt otherAttempt) {
    return otherVersion == version && otherAttempt.equals(attempt);
  }

  /** Counts a promise, and chooses the proposal once a quorum has promised. */
  Round promised(String from, Message.Promise promise) {
    if (!isAbout(promise.version(), promise.attempt()) || proposal.isPresent()) {
      return this;
    }
    Map<String, Message.Promise> more = new LinkedHashMap<>(promises);
    more.put(from, promise);
    Optional<Message.Accept> next =
        more.size() < needed ? Optional.empty() : Optional.of(proposal(List.copyOf(more.values())));
    return new Round(version, attempt, wanted, needed, more, next, accepted);
  }

  private Message.Accept proposal(List<Message.Promise> all) {
    Optional<Ledger.Acceptance> last =
        all.stream()
            .flatMap(p -> p.accepted().stream())
            .max(Comparator.comparing(Ledger.Acceptance::attempt));
    Epoch floor = last.map(Ledger.Acceptance::floor).orElse(Epoch.ZERO);
    for (Message.Promise promise : all) {
      floor = floor.max(promise.voted());
    }
    Change change = last.map(Ledger.Acceptance::change).orElseGet(() -> founders(all));
    return new Message.Accept(version, attempt, change, floor);
  }

  /** The nodes that promise in a founding round become the first members. */
  private Change founders(List<Message.Promise> all) {
    if (!(wanted instanceof Change.Found found)) {
      return wanted;
    }
    List<Member> members = new ArrayList<>();
    TreeMap<String, String> shared = new TreeMap<>();
    for (Message.Promise promise : all) {
      promise.offer().ifPresent(offer -> members.add(offer.member()));
      promise.offer().ifPresent(offer -> offer.shared().forEach(shared::putIfAbsent));
    }
    members.sort(Comparator.comparing(Member::name).thenComparing(Member::id));
    return new Change.Found(found.cluster(), members, shared);
  }

  Round accepted(String from, Message.Accepted answer) {
    if (!isAbout(answer.version(), answer.attempt()) || proposal.isEmpty()) {
      return this;
    }
    Set<String> more = new TreeSet<>(accepted);
    more.add(from);
    return new Round(version, attempt, wanted, needed, promises, proposal, more);
  }

  /** The agreed change, once a quorum has accepted it. */
  Optional<Message.Agreed> agreed() {
    return accepted.size() < needed
        ? Optional.empty()
        : proposal.map(p -> new Message.Agreed(version, p.change(), p.floor()));
  }
}
