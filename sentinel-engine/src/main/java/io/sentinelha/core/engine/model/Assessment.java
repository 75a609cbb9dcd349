package io.sentinelha.core.engine.model;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the observations of a group amount to. The rules of one evaluation share it until they
 * change the master's state or the failover's stage, and the reports read the same values.
 *
 * @param hasLostData the master restarted without data that a replica could take over with
 * @param ranking finds the best replica of the selection. Few rules need it, and it costs the most
 * @param reasonToWait why a failover would lose more than the master's last writes
 */
public record Assessment(
    SelectionContext selection,
    boolean hasLostData,
    Supplier<Optional<DataNode>> ranking,
    Optional<WaitReason> reasonToWait) {

  /** The replica that would be promoted now. */
  public Optional<DataNode> best() {
    return ranking.get();
  }
}
