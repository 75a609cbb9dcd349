package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Guesses which server has the most, for an operator who forces a failover. No automatic decision
 * uses this: key counts fall when keys are deleted, and offsets of two histories say little.
 */
public record LikeliestCopy(Facts facts) {

  /**
   * The server whose data the group goes on from; empty if no server is eligible. One that is not
   * eligible would overwrite the next master, so it counts only if it is provably ahead. An
   * operator can therefore rule out a stale copy by its priority.
   */
  public Optional<Server> find() {
    return best(this::isEligible).flatMap(next -> best(s -> isEligible(s) || isAhead(s, next)));
  }

  private boolean isAhead(Server one, Server other) {
    Proofs proofs = new Proofs(facts);
    return other.hasData()
        ? proofs.covers(one, other) && !proofs.covers(other, one)
        : one.hasData();
  }

  /** Among equal ones, one that is eligible. */
  private Optional<Server> best(Predicate<Server> condition) {
    Proofs proofs = new Proofs(facts);
    return facts.fenced().stream()
        .filter(condition)
        .max(
            Comparator.<Server, Boolean>comparing(server -> proofs.of(server).isPresent())
                .thenComparing(server -> !server.hasSkippedWrites())
                .thenComparing(Server::isWitness)
                .thenComparing(server -> server.position().isEmpty() && isMasterWithKeys(server))
                .thenComparingLong(
                    s -> facts.fenced().stream().filter(o -> proofs.covers(s, o)).count())
                .thenComparingLong(s -> s.position().map(ReplicationPosition::offset).orElse(0L))
                .thenComparingLong(server -> server.position().isEmpty() ? server.keys() : 0)
                .thenComparing(Server::hasData)
                .thenComparingInt(this::preference));
  }

  private boolean isEligible(Server server) {
    return facts.eligible().contains(server.address());
  }

  private boolean isMasterWithKeys(Server server) {
    return server.address().equals(facts.lastMaster()) && server.keys() > 0;
  }

  private int preference(Server server) {
    int place = facts.eligible().indexOf(server.address());
    return place < 0 ? Integer.MIN_VALUE : -place;
  }
}
