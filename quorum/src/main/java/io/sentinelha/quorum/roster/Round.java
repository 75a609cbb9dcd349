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
 * One member's attempt to have a change agreed as the next version. If another change may have been
 * agreed already, that one is brought to its end instead.
 *
 * @param wanted what is proposed if nothing stands against it
 * @param needed how many must agree
 * @param promises by the id of the one who gave it
 * @param proposal what a majority lets be proposed; empty before
 * @param accepted who has taken it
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

  /** Counts a promise; with the last one that is needed there is a proposal. */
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

  /** Those who agree to found a cluster are its first members. */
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

  /** What is agreed with the last answer that was needed. */
  Optional<Message.Agreed> agreed() {
    return accepted.size() < needed
        ? Optional.empty()
        : proposal.map(p -> new Message.Agreed(version, p.change(), p.floor()));
  }
}
