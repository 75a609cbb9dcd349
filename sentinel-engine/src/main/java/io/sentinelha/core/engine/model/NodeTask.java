package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import java.util.Optional;

/** The role change that this supervisor is making on a node. */
public final class NodeTask {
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

  public Reconfiguration reconfiguration = Reconfiguration.NONE;
  public long reconfigurationSentAt = EngineTime.NEVER;
  public boolean beingPromoted;

  /** When it was chosen, it had data that the master had restarted without. */
  public boolean provesLoss;

  /** The node rejected a promotion since its start and the last switch. */
  public boolean refusedPromotion;

  /** No replica could reach it when it last was the master. */
  public boolean wasIsolated;

  /** The target of the last REPLICAOF, while it may be retried without a transaction. */
  public Optional<Endpoint> replicaOfTarget = Optional.empty();

  /** When the last request of the lossless protocol was sent. */
  public long requestedAt = EngineTime.NEVER;

  /** Present until the node has its own policy again. It outlasts a switch of the master. */
  public Optional<SuspendedPolicy> suspendedPolicy = Optional.empty();

  void masterMoved() {
    reconfiguration = Reconfiguration.NONE;
    beingPromoted = false;
    provesLoss = false;
    refusedPromotion = false;
    requestedAt = EngineTime.NEVER;
  }
}
