package io.sentinelha.quorum.stock;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the server from which a forced failover goes on. The operator gives up the servers that are
 * missing, but none that answers, so it must have all that those have. Key counts play no part,
 * because they fall when keys are deleted.
 */
public record FurthestCopy(Facts facts) {

  /** Among equal ones, the preferred one. Empty if the copies cannot be ordered. */
  public Optional<Server> find() {
    return facts.fenced().stream()
        .filter(this::hasAll)
        .min(
            Comparator.<Server, Boolean>comparing(server -> !isProven(server))
                .thenComparingInt(this::preference));
  }

  /** The servers with data among which an operator must choose; empty if one has all of it. */
  public List<String> unordered() {
    return find().isPresent() ? List.of() : copies().stream().map(Server::address).toList();
  }

  private boolean hasAll(Server server) {
    return isProven(server) || copies().stream().allMatch(other -> covers(server, other));
  }

  private boolean isProven(Server server) {
    return new Proofs(facts).of(server).isPresent();
  }

  /** A server that has skipped a command lacks a write that its position includes. */
  private boolean covers(Server server, Server other) {
    Proofs proofs = new Proofs(facts);
    return (!server.hasSkippedWrites() || other.hasSkippedWrites())
        && (proofs.covers(server, other) || proofs.hasAllSinceStop(server, other));
  }

  private List<Server> copies() {
    return facts.fenced().stream().filter(Server::hasData).toList();
  }

  private int preference(Server server) {
    int place = facts.eligible().indexOf(server.address());
    return place < 0 ? Integer.MAX_VALUE : place;
  }
}
