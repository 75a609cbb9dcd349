package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.model.Failover.Selecting;
import java.util.Optional;

/** How a leader gets from its election to a promotion. Each protocol has one. */
public interface SelectionStrategy {

  /** Whether a leader could promote a replica or restore the master now. */
  boolean isPossible();

  /** The same for SENTINEL FAILOVER, by the last INFO replies. */
  boolean isPossibleByForce();

  /** Replaces a master that has failed, or that an operator wants replaced at any cost. */
  void replace(Selecting stage);

  /** Present if SENTINEL FAILOVER would erase a copy that may be better than the one it keeps. */
  default Optional<String> whyForceWouldGuess() {
    return Optional.empty();
  }

  /** Makes the node that an operator has named the master, which it may be already. */
  void promoteKept(Selecting stage, DataNode kept);

  /** Promotes a replica that has all writes of the paused master. */
  void switchTo(Selecting stage, DataNode target);

  /** Confirms the current master in the new epoch. */
  void keep(Selecting stage);
}
