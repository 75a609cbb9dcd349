package io.sentinelha.core.engine.model;

import java.util.Optional;

/** What the present master has reported about its guard. A new master starts with a new one. */
public final class GuardState {

  /** Whether {@code +guard-unsatisfied} is the last of the two events that was published. */
  public boolean isUnsatisfied;

  public WriteRefusal refusal = WriteRefusal.NONE;

  /** Whether its last INFO listed a replica that acknowledges or is being synchronized. */
  public boolean hasLiveReplica;

  /** Whether it was ever seen with a replica. */
  public boolean hasHadReplica;

  /** The process that has had the partition guard in the present partition. */
  public Optional<String> guardedRunId = Optional.empty();

  GuardState() {}
}
