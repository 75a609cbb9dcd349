package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.stock.Decision.AskOperator;
import io.sentinelha.quorum.stock.Decision.Copy;
import io.sentinelha.quorum.stock.Decision.Promote;
import io.sentinelha.quorum.stock.Decision.Wait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the next master. Only a {@link Proof} promotes a server; nothing here guesses. */
public record Successor(Facts facts) {

  /** The first row that applies decides. */
  public Decision decide() {
    if (facts.replicaSet().isEmpty()) {
      return new Wait(Obstacle.SERVERS_UNKNOWN, List.of());
    }
    return promotion()
        .or(() -> rewriteOn(mayLead()))
        .or(this::copy)
        .or(() -> rewriteOn(eligible()))
        .or(this::missing)
        .orElseGet(this::question);
  }

  private Optional<Decision> promotion() {
    List<Server> candidates =
        mayLead().stream().sorted(Comparator.comparingLong(this::uncoveredOutsiders)).toList();
    for (Server server : candidates) {
      Optional<Proof> proof = proofOf(server);
      if (proof.isPresent() && !isRewriting(server)) {
        return Optional.of(new Promote(server.address(), proof.get()));
      }
    }
    return Optional.empty();
  }

  /** No proof needs them, but a client's own WAIT may have counted them. */
  private long uncoveredOutsiders(Server server) {
    return facts.fenced().stream()
        .filter(other -> !set().contains(other.address()) && other.position().isPresent())
        .filter(other -> !new Proofs(facts).covers(server, other))
        .count();
  }

  /** After a power cut, the group goes on from the master's file, so that must be complete. */
  private static boolean isRewriting(Server server) {
    return server.file() == Server.File.REWRITING;
  }

  /** Only their files keep these servers from a promotion, if they have a proof. */
  private Optional<Decision> rewriteOn(List<Server> servers) {
    return Optional.of(addresses(servers, server -> proofOf(server).isPresent()))
        .filter(awaited -> !awaited.isEmpty())
        .map(awaited -> new Wait(Obstacle.FILE_REWRITE, awaited));
  }

  private Optional<Decision> copy() {
    List<String> sources = proven();
    return sources.isEmpty() || mayLead().isEmpty()
        ? Optional.empty()
        : Optional.of(new Copy(sources.getFirst(), mayLead().getFirst().address()));
  }

  /** A server is awaited only if some answer of it would give a proof. */
  private Optional<Decision> missing() {
    List<String> members = facts.unfencedMembers();
    long witnesses =
        facts.fencedMembers().stream()
            .filter(s -> s.isWitness() || s.stoppedAt().isPresent())
            .count();
    boolean mayCompleteQuorum = witnesses + members.size() >= set().witnessesNeeded();
    boolean mayBeMaster = facts.fenced(facts.lastMaster()).isEmpty();
    if (!members.isEmpty() && (mayCompleteQuorum || mayBeMaster || !proven().isEmpty())) {
      return Optional.of(new Wait(Obstacle.SERVER_MISSING, members));
    }
    List<String> all = facts.unfenced();
    return !all.isEmpty() && (mayBeMaster || hasAnyProof(facts.assumingBlankRest()))
        ? Optional.of(new Wait(Obstacle.SERVER_MISSING, members.isEmpty() ? all : members))
        : Optional.empty();
  }

  private Decision question() {
    if (!proven().isEmpty()) {
      return new AskOperator(Obstacle.NONE_ELIGIBLE, proven());
    }
    if (hasAnyProof(facts.assumingCertain())) {
      return new AskOperator(Obstacle.LAST_MASTER_UNKNOWN, List.of(facts.lastMaster()));
    }
    List<String> skipping = addresses(facts.fenced(), Server::hasSkippedWrites);
    return skipping.isEmpty()
        ? new AskOperator(Obstacle.COPIES_UNORDERED, addresses(facts.fenced(), s -> !s.isBlank()))
        : new AskOperator(Obstacle.WRITES_SKIPPED, skipping);
  }

  private static boolean hasAnyProof(Facts assumed) {
    return !new Successor(assumed).proven().isEmpty();
  }

  private List<String> proven() {
    return addresses(facts.fenced(), server -> proofOf(server).isPresent());
  }

  private Optional<Proof> proofOf(Server server) {
    return new Proofs(facts).of(server);
  }

  private List<Server> eligible() {
    return facts.eligible().stream().flatMap(address -> facts.fenced(address).stream()).toList();
  }

  /** The eligible servers whose files are ready, or will be without an operator. */
  private List<Server> mayLead() {
    return eligible().stream().filter(server -> server.file() != Server.File.FAILING).toList();
  }

  private ServerSet set() {
    return facts.replicaSet().orElseThrow();
  }

  private static List<String> addresses(List<Server> servers, Predicate<Server> condition) {
    return servers.stream().filter(condition).map(Server::address).toList();
  }
}
