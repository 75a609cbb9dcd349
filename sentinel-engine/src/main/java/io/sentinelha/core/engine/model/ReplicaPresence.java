package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the replicas of a lossless group have appeared in their master's INFO over time. */
public final class ReplicaPresence {

  /** By replica: since when the master has not listed it as a replica that acknowledges. */
  private final Map<Endpoint, Long> absentSince = new LinkedHashMap<>();

  /** By address: since when two connections have acknowledged under it. */
  private final Map<Endpoint, Long> sharedSince = new LinkedHashMap<>();

  /** By replica outside the set: where the master was when it began to acknowledge. */
  private final Map<Endpoint, ReplicationPosition> joinTargets = new LinkedHashMap<>();

  ReplicaPresence() {}

  /** Forgets the addresses that the group no longer has. */
  public void retain(Predicate<Endpoint> isKnown) {
    Stream.of(absentSince, sharedSince, joinTargets)
        .forEach(map -> map.keySet().removeIf(isKnown.negate()));
  }

  /**
   * @param connections how many acknowledge under this address
   */
  public void listed(Endpoint replica, boolean isAbsent, int connections, long now) {
    note(absentSince, replica, isAbsent, now);
    note(sharedSince, replica, isAbsent && connections > 1, now);
  }

  private static void note(Map<Endpoint, Long> since, Endpoint replica, boolean holds, long now) {
    if (holds) {
      since.putIfAbsent(replica, now);
    } else {
      since.remove(replica);
    }
  }

  public boolean isAbsent(Endpoint replica) {
    return absentSince.containsKey(replica);
  }

  /** The addresses that have been absent since this time or longer. */
  public Set<String> absentSince(long time) {
    return since(absentSince, time);
  }

  /** The addresses that have been shared since this time or longer. */
  public Set<String> sharedSince(long time) {
    return since(sharedSince, time);
  }

  private static Set<String> since(Map<Endpoint, Long> since, long time) {
    return since.entrySet().stream()
        .filter(entry -> entry.getValue() <= time)
        .map(entry -> entry.getKey().toString())
        .collect(Collectors.toSet());
  }

  /** Keeps the first position in each history, since a busy replica never has the latest one. */
  public void joining(Endpoint replica, ReplicationPosition ofMaster) {
    joinTargets.merge(
        replica, ofMaster, (first, next) -> first.id().equals(next.id()) ? first : next);
  }

  public void notJoining(Endpoint replica) {
    joinTargets.remove(replica);
  }

  public Optional<ReplicationPosition> joinTarget(Endpoint replica) {
    return Optional.ofNullable(joinTargets.get(replica));
  }

  void checkInvariants(String name) {
    Invariants.require(
        absentSince.keySet().containsAll(sharedSince.keySet()),
        "a shared address counts as absent",
        name);
  }
}
