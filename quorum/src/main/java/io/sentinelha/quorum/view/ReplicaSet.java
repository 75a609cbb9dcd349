package io.sentinelha.quorum.view;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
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

  /** The same set with this server, in place of a member that has its id or its address. */
  public ReplicaSet with(Member added) {
    Stream<Member> others =
        members.stream().filter(old -> !old.id().equals(added.id()) && !added.replaces(old));
    return new ReplicaSet(syncReplicas, Stream.concat(others, Stream.of(added)).toList());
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

  /** Whether each member has either answered or been replaced, so that none can act unseen. */
  boolean isAccountedFor(Predicate<String> answered, Collection<Member> running) {
    return members.stream()
        .allMatch(
            old -> answered.test(old.id()) || running.stream().anyMatch(m -> m.replaces(old)));
  }

  @Override
  public String toString() {
    return members.stream()
        .map(Member::toString)
        .collect(Collectors.joining(",", syncReplicas + ",", ""));
  }
}
