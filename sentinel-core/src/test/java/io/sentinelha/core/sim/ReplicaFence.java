package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Event.FenceOutcome;
import io.sentinelha.core.engine.Request;
import java.util.Optional;

/** Whether a replica was told to follow nobody. It outlasts a restart. */
final class ReplicaFence {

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

  /** Somebody has said whom to follow. */
  void lift() {
    isUp = false;
  }

  /** Why an order to follow somebody is not obeyed. */
  Optional<String> refusal(Request.ChangeRole order) {
    boolean isOver = isUp && order.epoch().orElse(epoch) < epoch;
    return isOver ? Optional.of("STALEEPOCH") : Optional.empty();
  }

  FenceOutcome obey(Request.FenceReplica order) {
    if (me.isPrimary() || me.isLoading()) {
      return FenceOutcome.REFUSED;
    }
    boolean isOver =
        order.up()
            ? order.epoch() < epoch || (order.epoch() == epoch && !isUp)
            : isUp && order.epoch() < epoch;
    if (isOver) {
      return FenceOutcome.STALE;
    }
    isUp = order.up();
    if (isUp) {
      epoch = order.epoch();
      me.replication().stopFollowing();
      return FenceOutcome.FENCED;
    }
    me.replication().connect();
    return FenceOutcome.FOLLOWS;
  }

  FenceOutcome demote(Request.Demote order) {
    if (me.isPrimary() && !me.isLoading()) {
      if (order.epoch() <= epoch) {
        return FenceOutcome.STALE;
      }
      me.follow(Optional.of(order.primary()));
    }
    return obey(new Request.FenceReplica(order.epoch(), true));
  }

  FenceOutcome fetch(Request.FetchStream order) {
    DataServer source = me.world.server(order.from()).orElseThrow();
    if (!isUpIn(order.epoch()) || me.isNameless || me.world.network.isCut(me, source)) {
      return FenceOutcome.REFUSED;
    }
    me.replication().fetch(source, order.epoch());
    return FenceOutcome.FOLLOWS;
  }
}
