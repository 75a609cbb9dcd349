package io.sentinelha.quorum.view;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A term and the servers that count in it. While the replica set changes there are several sets,
 * and writes and view changes need a quorum of each (Raft's joint consensus).
 *
 * @param era identifies the group
 * @param version counts the changes that the master of this term has made
 * @param sets oldest first; never empty
 */
public record View(long era, Term term, long version, List<ReplicaSet> sets) {

  public View {
    sets = List.copyOf(sets);
  }

  public ReplicaSet newestSet() {
    return sets.getLast();
  }

  /** Whether the server with this id is in one of the sets. */
  public boolean hasMember(String id) {
    return sets.stream().anyMatch(set -> set.count(id::equals) > 0);
  }

  public boolean isAfter(View other) {
    return term.equals(other.term) ? version > other.version : term.isAfter(other.term);
  }

  /**
   * The offset up to which the master may answer writes; -1 if there is none.
   *
   * @param offsetOf by member id: what that server has acknowledged since it stored this view, or
   *     -1. The master counts with its own offset
   */
  public long confirmedOffset(ToLongFunction<String> offsetOf) {
    long confirmed = Long.MAX_VALUE;
    for (ReplicaSet set : sets) {
      confirmed = Math.min(confirmed, set.confirmedOffset(offsetOf));
    }
    return confirmed;
  }

  /** Begins a change of the replica set. The old sets keep counting until {@link #commit}. */
  public View propose(ReplicaSet next) {
    return new View(era, term, version + 1, Stream.concat(sets.stream(), Stream.of(next)).toList());
  }

  /**
   * Completes the change if no view change can overlook it, and a write quorum of the new set has
   * all earlier writes. Returns this view otherwise.
   *
   * @param hasStored by member id: whether that server has stored this view, and with it the data
   *     that preceded it
   */
  public View commit(Predicate<String> hasStored) {
    ReplicaSet next = newestSet();
    boolean agreed =
        sets.stream()
            .allMatch(set ->
                set.agreesTo(next, hasStored) || set.isAccountedFor(hasStored, next.members()));
    return sets.size() > 1 && agreed && next.count(hasStored) >= next.writeQuorum()
        ? new View(era, term, version + 1, List.of(next))
        : this;
  }

  /** Drops a member without agreement. Safe only if that server never runs again. */
  public View forceOut(Member gone) {
    return new View(era, term, version + 1, sets.stream().map(set -> set.without(gone)).toList());
  }

  @Override
  public String toString() {
    return sets.stream()
        .map(ReplicaSet::toString)
        .collect(Collectors.joining(";", era + "/" + term + "." + version + ";", ""));
  }
}
