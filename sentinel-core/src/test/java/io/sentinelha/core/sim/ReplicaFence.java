package io.sentinelha.core.sim;

import io.sentinelha.core.engine.LinkRequest;
import java.util.Optional;

/**
 * Simulates REPLICATION FENCE and DEMOTE, which are used to fail over servers of release fba73d48.
 */
final class ReplicaFence {

  private static final Optional<String> STALE = Optional.of("STALEEPOCH");

  private final SimulatedDataServer me;

  /** The highest epoch of a fence so far. */
  private long epoch;

  private boolean isUp;

  ReplicaFence(SimulatedDataServer me) {
    this.me = me;
  }

  long epoch() {
    return epoch;
  }

  boolean isUp() {
    return isUp;
  }

  boolean isUpIn(long asked) {
    return isUp && epoch == asked && !me.isMaster() && !me.isLoading();
  }

  void lift() {
    isUp = false;
  }

  /** The error for a role change, if the fence forbids it. */
  Optional<String> rejection(LinkRequest.ChangeRole command) {
    boolean isOver = isUp && command.epoch().orElse(epoch) < epoch;
    return isOver ? STALE : Optional.empty();
  }

  /** Returns the error, if any. */
  Optional<String> apply(LinkRequest.FenceReplica command) {
    if (me.isMaster() || me.isLoading()) {
      return Optional.of("NOTREPLICA");
    }
    boolean isOver =
        command.fenced()
            ? command.epoch() < epoch || (command.epoch() == epoch && !isUp)
            : isUp && command.epoch() < epoch;
    if (isOver) {
      return STALE;
    }
    isUp = command.fenced();
    if (isUp) {
      epoch = command.epoch();
      me.replication().stopFollowing();
    } else {
      me.replication().connect();
    }
    return Optional.empty();
  }

  Optional<String> demote(LinkRequest.Demote command) {
    if (me.isMaster() && !me.isLoading()) {
      if (command.epoch() <= epoch) {
        return STALE;
      }
      me.replicaOf(Optional.of(command.master()));
    }
    return apply(new LinkRequest.FenceReplica(command.epoch(), true));
  }
}
