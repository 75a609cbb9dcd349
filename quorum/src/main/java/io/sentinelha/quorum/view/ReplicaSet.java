package io.sentinelha.quorum.view;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The n servers of a group, the master included. A write needs k+1 of them and a view change n−k,
 * so every view change meets a server that has each confirmed write.
 *
 * @param syncReplicas k
 */
public record ReplicaSet(int syncReplicas, List<Member> members) {

  public ReplicaSet {
    members = List.copyOf(members);
  }

  public int writeQuorum() {
    return syncReplicas + 1;
  }

  public int promiseQuorum() {
    return Math.max(1, members.size() - syncReplicas);
  }

  /**
   * Whether these members stand for the set when it is replaced by the next one: every view change
   * must meet one of them, even after as many lost disks as both sets tolerate. That takes a write
   * quorum, or fewer if k is lowered.
   */
  boolean agreesTo(ReplicaSet next, Predicate<String> hasStored) {
    int stored = count(hasStored);
    return stored + Math.max(promiseQuorum(), writeQuorum()) > members.size()
        && stored >= Math.min(writeQuorum(), next.writeQuorum());
  }

  /**
   * The same set with this server. A new server replaces the member at its address. A member that
   * moves replaces no other: the one at its new address is listed at its former address, until that
   * one is found.
   */
  public ReplicaSet with(Member added) {
    Optional<String> vacated = member(added.id()).map(Member::address);
    Stream<Member> others =
        members.stream()
            .filter(old -> !old.id().equals(added.id()))
            .flatMap(old ->
                old.address().equals(added.address())
                    ? vacated.map(address -> new Member(old.id(), address)).stream()
                    : Stream.of(old));
    return new ReplicaSet(syncReplicas, Stream.concat(others, Stream.of(added)).toList());
  }

  private Optional<Member> member(String id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  public ReplicaSet without(Member removed) {
    return new ReplicaSet(
        syncReplicas, members.stream().filter(old -> !old.id().equals(removed.id())).toList());
  }

  /** The highest offset that a write quorum has reached; -1 if there is none. */
  long confirmedOffset(ToLongFunction<String> offsetOf) {
    long[] offsets = new long[members.size()];
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = offsetOf.applyAsLong(members.get(i).id());
    }
    Arrays.sort(offsets);
    return offsets.length < writeQuorum() ? -1 : offsets[offsets.length - writeQuorum()];
  }

  int count(Predicate<String> byId) {
    int count = 0;
    for (Member member : members) {
      count += byId.test(member.id()) ? 1 : 0;
    }
    return count;
  }

  /**
   * Whether each member has either answered or been replaced by a server of its own, so that none
   * can act unseen.
   *
   * @param running the servers whose addresses count as evidence
   */
  boolean isAccountedFor(Predicate<String> answered, Collection<Member> running) {
    List<Member> missing = members.stream().filter(old -> !answered.test(old.id())).toList();
    return missing.stream().flatMap(old -> successor(old, running).stream()).distinct().count()
        == missing.size();
  }

  /**
   * The id of the new server that runs in a member's place. If a fellow member has taken its
   * address, that proves nothing, and the place is the address that the fellow member has left.
   */
  private Optional<String> successor(Member missing, Collection<Member> running) {
    Member place = missing;
    for (int moves = 0; moves < members.size(); moves++) {
      String address = place.address();
      Optional<String> found =
          running.stream().filter(m -> m.address().equals(address)).map(Member::id).findFirst();
      Optional<Member> fellow = found.flatMap(this::member);
      if (fellow.isEmpty()) {
        return found;
      }
      place = fellow.get();
    }
    return Optional.empty();
  }

  @Override
  public String toString() {
    return members.stream()
        .map(Member::toString)
        .collect(Collectors.joining(",", syncReplicas + ",", ""));
  }
}
