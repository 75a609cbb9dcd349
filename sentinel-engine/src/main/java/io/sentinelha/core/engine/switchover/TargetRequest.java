package io.sentinelha.core.engine.switchover;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;
import java.util.Set;

/**
 * Where a switchover should move the master, and which risks its caller accepts.
 *
 * @param to the replica to promote; if it is given, the zone and the leaving replicas do not matter
 * @param zone the zone in which to choose, whatever the group's zone policy
 * @param leaving the replicas that are about to stop
 */
public record TargetRequest(
    Optional<Endpoint> to, Optional<String> zone, Set<Endpoint> leaving, Set<Waiver> waivers) {

  /** Asks for this replica, or else for the best one. */
  public static TargetRequest of(Optional<Endpoint> to, Waiver... waivers) {
    return new TargetRequest(to, Optional.empty(), Set.of(), Set.of(waivers));
  }

  /** Asks for the best replica that stays. */
  public static TargetRequest avoiding(Set<Endpoint> leaving, Waiver... waivers) {
    return new TargetRequest(Optional.empty(), Optional.empty(), leaving, Set.of(waivers));
  }

  /** Whether it limits the choice in a way that the engine does not know. */
  boolean limitsChoice() {
    return zone.isPresent() || !leaving.isEmpty();
  }

  boolean allows(Candidate replica) {
    return !leaving.contains(replica.address()) && zone.map(replica.zone()::equals).orElse(true);
  }
}
