package io.sentinelha.core.engine.switchover;

import io.sentinelha.core.engine.Endpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a group before a switchover.
 *
 * @param preferredZone the master's zone if the group has a zone policy
 */
public record SwitchoverFacts(
    Endpoint master,
    Optional<String> preferredZone,
    List<Candidate> replicas,
    List<Objection> objections) {

  /** Takes the place of the checks' results, so that an entrance cannot skip them by omission. */
  private static final Objection NOT_CHECKED =
      new Objection(
          Objection.Kind.OTHER,
          Optional.empty(),
          Optional.empty(),
          true,
          "the checks before a switchover have not run",
          "try again");

  /** The facts before the checks have run. Only {@link Waiver#ALL_CHECKS} gets past them. */
  public static SwitchoverFacts unchecked(
      Endpoint master, Optional<String> preferredZone, List<Candidate> replicas) {
    return new SwitchoverFacts(master, preferredZone, replicas, List.of(NOT_CHECKED));
  }

  /** The same without the replicas, so that the request or the engine must choose. */
  public static SwitchoverFacts unchecked(Endpoint master) {
    return unchecked(master, Optional.empty(), List.of());
  }

  /** The facts once the checks have found these objections. */
  public SwitchoverFacts checked(List<Objection> found) {
    return new SwitchoverFacts(master, preferredZone, replicas, found);
  }

  /** All replicas, the best target first. */
  public List<Candidate> ranked() {
    Comparator<Candidate> byOffset = Comparator.comparingLong(Candidate::offset);
    return replicas.stream().sorted(preference().thenComparing(byOffset.reversed())).toList();
  }

  /** Replicas that differ only in their offsets are equally good: the target catches up first. */
  Comparator<Candidate> preference() {
    return Comparator.comparing((Candidate r) -> !r.isEligible())
        .thenComparing(r -> !r.confirmsWrites())
        .thenComparing(Candidate::lacksMemory)
        .thenComparing(r -> preferredZone.isPresent() && !preferredZone.get().equals(r.zone()))
        .thenComparingInt(Candidate::priority);
  }

  boolean hasNode(Endpoint address) {
    return address.equals(master) || replicas.stream().anyMatch(r -> r.address().equals(address));
  }
}
