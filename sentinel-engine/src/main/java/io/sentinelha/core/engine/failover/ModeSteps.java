package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.model.Failover.Selecting;

/** What a group's mode adds to a leader's selection. The package {@code standby} has the rules. */
public interface ModeSteps {

  /** Whether a majority has confirmed the mode. If not, the attempt waits or has been aborted. */
  boolean isAgreed(Selecting stage);

  /** In a re-election, brings the master in line with the mode; false if it is already. */
  boolean alignMaster(Selecting stage);
}
