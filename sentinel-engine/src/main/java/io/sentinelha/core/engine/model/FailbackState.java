package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.quorum.Epoch;
import java.util.List;

/**
 * What a supervisor has observed for the failback of one master. It is not saved: after a restart
 * the waiting time begins again.
 *
 * @param healthy the preferred replicas that are healthy now
 * @param epoch of the last election or configuration that was taken into account
 * @param attempts recent switchovers, by any supervisor, while a preferred replica was waiting
 */
public record FailbackState(List<Healthy> healthy, Epoch epoch, int attempts, long lastAttemptAt) {

  /** A replica process, and since when it has been continuously healthy. */
  public record Healthy(Endpoint address, String runId, long since) {}

  public static final FailbackState NONE =
      new FailbackState(List.of(), Epoch.ZERO, 0, EngineTime.NEVER);
}
