package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * One version of a cluster's member list and shared settings. The component names are part of the
 * cluster file and the wire format.
 *
 * @param cluster the cluster's random id; empty if there is no cluster yet
 * @param version counted from 1; 0 if there is no cluster yet
 * @param electorate the version in which the voters last changed
 * @param floor the last epoch in which earlier voters may have voted; no more votes are given in it
 * @param members in the order in which they joined
 * @param plain the ids of voters that are not members: Redis Sentinels, and removed members that
 *     those may still count
 * @param removed the most recently removed members, oldest first
 * @param shared the settings that all members share, by key
 */
public record Roster(
    String cluster,
    long version,
    long electorate,
    Epoch floor,
    List<ClusterMember> members,
    List<String> plain,
    List<Tombstone> removed,
    SortedMap<String, String> shared) {

  public static final Roster NONE =
      new Roster(
          "", 0, 0, Epoch.ZERO, List.of(), List.of(), List.of(), Collections.emptySortedMap());

  /** A limit, because each member makes elections slower. */
  public static final int MAX_MEMBERS = 99;

  private static final int MAX_TOMBSTONES = 64;

  public Roster {
    members = List.copyOf(members);
    plain = List.copyOf(plain);
    removed = List.copyOf(removed);
    shared = Collections.unmodifiableSortedMap(shared);
  }

  public boolean exists() {
    return version > 0;
  }

  public Optional<ClusterMember> member(String id) {
    return members.stream().filter(m -> m.id().equals(id)).findFirst();
  }

  public Optional<ClusterMember> named(NodeName name) {
    return members.stream().filter(m -> m.name().equals(name)).findFirst();
  }

  public boolean has(String id) {
    return member(id).isPresent();
  }

  /** The record of a member's removal, if it is still kept. */
  public Optional<Tombstone> tombstone(String id) {
    return removed.stream().filter(t -> t.member().id().equals(id)).reduce((a, b) -> b);
  }

  /** Whether there are voters that do not know the roster, such as Redis Sentinels. */
  public boolean isMixed() {
    return !plain.isEmpty();
  }

  /** How many must agree to the next version. */
  public int majority() {
    return Ballot.majority(members.size());
  }

  /** Why the change is invalid for this version; empty if it is valid. */
  public Optional<String> validate(RosterChange change) {
    if (change instanceof RosterChange.Bootstrap) {
      return exists() ? Optional.of("the cluster already exists") : Optional.empty();
    }
    if (!exists()) {
      return Optional.of("there is no cluster yet");
    }
    if (change instanceof RosterChange.Add add) {
      if (has(add.member().id())) {
        return Optional.of(add.member().name() + " is already a member");
      }
      boolean replaces = named(add.member().name()).isPresent();
      return members.size() >= MAX_MEMBERS && !replaces
          ? Optional.of("a cluster has at most " + MAX_MEMBERS + " members")
          : Optional.empty();
    }
    if (change instanceof RosterChange.AddVoter count) {
      return has(count.id()) || plain.contains(count.id())
          ? Optional.of("that id is already a voter")
          : plain.size() >= MAX_MEMBERS
              ? Optional.of("a cluster has at most " + MAX_MEMBERS + " non-member voters")
              : Optional.empty();
    }
    if (change instanceof RosterChange.RemoveVoter forget) {
      return plain.contains(forget.id())
          ? Optional.empty()
          : Optional.of("that id is not in plain_voters");
    }
    if (change instanceof RosterChange.Remove remove) {
      if (!has(remove.id())) {
        return Optional.of("that node is not a member");
      }
      return members.size() == 1 ? Optional.of("that node is the only member") : Optional.empty();
    }
    return Optional.empty();
  }

  /**
   * Applies a change and returns the next version.
   *
   * @param at the highest epoch in which any of the agreeing members has voted
   * @throws IllegalArgumentException if the change is invalid
   */
  public Roster with(RosterChange change, Epoch at) {
    validate(change)
        .ifPresent(why -> {
          throw new IllegalArgumentException(why + ": " + change);
        });
    long next = version + 1;
    if (change instanceof RosterChange.Bootstrap found) {
      return new Roster(
          found.cluster(),
          next,
          next,
          at.max(floor),
          found.members(),
          List.of(),
          List.of(),
          found.shared());
    }
    if (change instanceof RosterChange.UpdateSettings share) {
      return new Roster(
          cluster, next, electorate, floor, members, plain, removed, share.in(shared));
    }
    List<ClusterMember> after = new ArrayList<>(members);
    List<Tombstone> gone = new ArrayList<>(removed);
    TreeSet<String> others = new TreeSet<>(plain);
    Optional<Tombstone> leaving = Optional.empty();
    if (change instanceof RosterChange.Add add) {
      leaving = named(add.member().name()).map(m -> new Tombstone(m, next, RemovalReason.REPLACED));
      after.add(add.member());
      others.remove(add.member().id());
    } else if (change instanceof RosterChange.Remove remove) {
      leaving = member(remove.id()).map(m -> new Tombstone(m, next, remove.why()));
    } else if (change instanceof RosterChange.AddVoter count) {
      others.add(count.id());
    } else if (change instanceof RosterChange.RemoveVoter forget) {
      others.remove(forget.id());
    }
    if (leaving.isPresent()) {
      after.remove(leaving.get().member());
      gone.add(leaving.get());
      if (isMixed()) { // Redis Sentinel keeps counting removed peers until SENTINEL RESET.
        others.add(leaving.get().member().id());
      }
    }
    List<Tombstone> kept = gone.subList(Math.max(0, gone.size() - MAX_TOMBSTONES), gone.size());
    return new Roster(cluster, next, next, at.max(floor), after, List.copyOf(others), kept, shared);
  }
}
