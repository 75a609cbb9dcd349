package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;

/**
 * The role change that this supervisor is making on a node.
 *
 * @param since when {@code reconfiguration} last changed
 * @param refusedPromotion the node rejected a promotion since its start and the last switch
 * @param replicaOfTarget the target of the last REPLICAOF, while it may be retried without a
 *     transaction
 * @param requestedAt when the last request of the lossless protocol was sent
 */
public record NodeTask(
    Reconfiguration reconfiguration,
    long since,
    boolean beingPromoted,
    boolean refusedPromotion,
    Optional<Endpoint> replicaOfTarget,
    long requestedAt) {

  static final NodeTask NONE =
      new NodeTask(
          Reconfiguration.NONE, EngineTime.NEVER, false, false, Optional.empty(), EngineTime.NEVER);

  /** A replica's progress toward a new master. */
  public enum Reconfiguration {
    NONE,
    /** REPLICAOF was sent. */
    SENT,
    /** The replica names the new master. */
    IN_PROGRESS,
    /** The replica is connected to it. */
    DONE;

    public boolean isUnderWay() {
      return this == SENT || this == IN_PROGRESS;
    }
  }

  NodeTask withReconfiguration(Reconfiguration stage, long now) {
    return new NodeTask(stage, now, beingPromoted, refusedPromotion, replicaOfTarget, requestedAt);
  }

  NodeTask withPromotion(boolean isChosen, boolean refused) {
    return new NodeTask(reconfiguration, since, isChosen, refused, replicaOfTarget, requestedAt);
  }

  NodeTask withPointedAt(Optional<Endpoint> master) {
    return new NodeTask(
        reconfiguration, since, beingPromoted, refusedPromotion, master, requestedAt);
  }

  NodeTask withAskedAt(long now) {
    return new NodeTask(
        reconfiguration, since, beingPromoted, refusedPromotion, replicaOfTarget, now);
  }
}
