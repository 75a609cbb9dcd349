package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Request;
import java.util.Optional;

/**
 * Simulates REPLICATION FENCE and DEMOTE, which are used to fail over servers of release fba73d48.
 */
final class ReplicaFence {

  private static final Optional<String> STALE = Optional.of("STALEEPOCH");

  private final DataServer me;

  /** The highest epoch of a fence so far. */
  private long epoch;

  private boolean isUp;

  ReplicaFence(DataServer me) {
    this.me = me;
  }

  long epoch() {
    return epoch;
  }

  boolean isUp() {
    return isUp;
  }

  boolean isUpIn(long asked) {
    return isUp && epoch == asked && !me.isPrimary() && !me.isLoading();
  }

  void lift() {
    isUp = false;
  }

  /** The error for a role change, if the fence forbids it. */
  Optional<String> refusal(Request.ChangeRole order) {
    boolean isOver = isUp && order.epoch().orElse(epoch) < epoch;
    return isOver ? STALE : Optional.empty();
  }

  /** Returns the error, if any. */
  Optional<String> obey(Request.FenceReplica order) {
    if (me.isPrimary() || me.isLoading()) {
      return Optional.of("NOTREPLICA");
    }
    boolean isOver =
        order.up()
            ? order.epoch() < epoch || (order.epoch() == epoch && !isUp)
            : isUp && order.epoch() < epoch;
    if (isOver) {
      return STALE;
    }
    isUp = order.up();
    if (isUp) {
      epoch = order.epoch();
      me.replication().stopFollowing();
    } else {
      me.replication().connect();
    }
    return Optional.empty();
  }

  Optional<String> demote(Request.Demote order) {
    if (me.isPrimary() && !me.isLoading()) {
      if (order.epoch() <= epoch) {
        return STALE;
      }
      me.follow(Optional.of(order.primary()));
    }
    return obey(new Request.FenceReplica(order.epoch(), true));
  }
}
