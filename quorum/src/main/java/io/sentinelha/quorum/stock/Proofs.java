package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Finds the {@link Proof} that a fenced server has every acknowledged write. */
public record Proofs(Facts facts) {

  /** The first proof that holds, in the order of {@link Proof}. */
  public Optional<Proof> of(Server server) {
    if (server.hasSkippedWrites()) {
      return Optional.empty();
    }
    return facts
        .replicaSet()
        .flatMap(set -> Stream.of(Proof.values()).filter(p -> holds(p, server, set)).findFirst());
  }

  private boolean holds(Proof proof, Server server, ServerSet set) {
    return switch (proof) {
      case WITNESSES -> coversWitnesses(server, set);
      case RUNNING_MASTER -> coversRunningMaster(server);
      case COMPLETE_FILE -> isMasterWithCompleteFile(server, set);
      case ONLY_DATA -> coversAllServers(server, set);
      case POWER_CUT -> coversMastersFile(server, set);
    };
  }

  /** One of any n−k witnesses has each acknowledged write, and the other k cannot confirm one. */
  private boolean coversWitnesses(Server server, ServerSet set) {
    long covered =
        facts.fencedMembers().stream()
            .filter(
                other -> other.isWitness() ? covers(server, other) : hasAllSinceStop(server, other))
            .count();
    return covered >= set.witnessesNeeded();
  }

  /** A server that has restarted still counts, if it is known how far it can have confirmed. */
  boolean hasAllSinceStop(Server server, Server other) {
    return facts.isCertain()
        && facts.latestEpoch().isPresent()
        && other
            .stoppedAt()
            .flatMap(end -> server.position().filter(own -> facts.forks().contains(own, end)))
            .isPresent();
  }

  private boolean coversRunningMaster(Server server) {
    return lastMaster().filter(Server::isWitness).filter(m -> covers(server, m)).isPresent();
  }

  /**
   * While at most k members have restarted, the file may be the one that is short, and the
   * witnesses will tell. Beyond that, the promise holds only if every disk is intact.
   */
  private boolean isMasterWithCompleteFile(Server server, ServerSet set) {
    long restarted = facts.fencedMembers().stream().filter(Server::hasRestarted).count();
    return lastMaster().equals(Optional.of(server))
        && server.file() == Server.File.COMPLETE
        && server.hasData()
        && restarted > set.confirmations();
  }

  /**
   * Nothing is erased, whatever has been lost. A group without any key goes on with its master,
   * unless a witness could have functions that it lacks.
   */
  private boolean coversAllServers(Server server, ServerSet set) {
    if (!facts.unfenced().isEmpty()) {
      return false;
    }
    List<Server> all = facts.fenced();
    return (server.hasData() && all.stream().allMatch(o -> o.isBlank() || covers(server, o)))
        || (server.address().equals(facts.lastMaster())
            && all.stream().allMatch(o -> o.keys() == 0 && !coversWitnesses(o, set)));
  }

  /** Snapshots have positions, so a replica's may be later. Append-only files have none. */
  private boolean coversMastersFile(Server server, ServerSet set) {
    List<Server> members = facts.fencedMembers();
    return members.stream().filter(Server::hasRestarted).count() == set.members().size()
        && lastMaster().filter(Server::hasData).filter(m -> covers(server, m)).isPresent()
        && (server.position().isEmpty()
            || members.stream().allMatch(o -> o.position().isEmpty() || covers(server, o)));
  }

  private Optional<Server> lastMaster() {
    return facts.fenced(facts.lastMaster()).filter(any -> facts.isCertain());
  }

  /** Whether one server has every acknowledged write that the other has. */
  boolean covers(Server one, Server other) {
    return one.equals(other)
        || one.position().stream()
            .anyMatch(own -> bounds(other).anyMatch(bound -> facts.forks().contains(own, bound)));
  }

  /** Positions of which each includes all that this server has confirmed. */
  private Stream<ReplicationPosition> bounds(Server server) {
    return server.position().stream()
        .flatMap(own -> Stream.of(Optional.of(own), ifClosed(own), ifUncommitted(server, own)))
        .flatMap(Optional::stream);
  }

  /** A history from before a master's has confirmed nothing that this master lacked. */
  private Optional<ReplicationPosition> ifClosed(ReplicationPosition position) {
    return facts
        .succession()
        .filter(last -> last.isCommitted() || isOfLastMaster(last))
        .filter(last -> last.closed().contains(position.id()))
        .map(Succession::start);
  }

  /** A server that was promoted after the last master has confirmed nothing since. */
  private Optional<ReplicationPosition> ifUncommitted(Server server, ReplicationPosition position) {
    return facts
        .succession()
        .filter(this::isOfLastMaster)
        .filter(any -> server.wasPromoted() && !server.address().equals(facts.lastMaster()))
        .map(last -> last.start().id())
        .filter(id -> !id.equals(position.id()) && facts.forks().heldOf(position, id).isPresent())
        .flatMap(any -> position.origin())
        .map(fork -> ReplicationPosition.at(fork.parent(), fork.offset()));
  }

  private boolean isOfLastMaster(Succession succession) {
    return facts.isCertain() && facts.latestEpoch().equals(OptionalLong.of(succession.epoch()));
  }
}
