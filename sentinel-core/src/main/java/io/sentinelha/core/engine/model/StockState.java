package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;

/** What a supervisor keeps only for a lossless group of Redis or Valkey servers. */
public final class StockState {

  public Optional<MasterReport> lastReport = Optional.empty();
  public Optional<PendingCommit> pendingCommit = Optional.empty();

  /** When the master was last re-elected. */
  public long reelectedAt = EngineTime.NEVER;

  /**
   * Whether the replicas are known from a file or a master's INFO. Hellos reveal only former
   * masters.
   */
  public boolean hasReplicaList;

  StockState(DurableState.Primary saved) {
    hasReplicaList = !saved.replicas().isEmpty();
  }

  /**
   * The leader now attaches the servers. If one ignores that, the next election must wait longer.
   */
  public void reelected(Topology topology, long now) {
    reelectedAt = now;
    topology.replicas().stream()
        .filter(r -> r.isReachable() && !r.isReplicaOfMaster())
        .forEach(r -> r.roleRetry.sent(now));
  }
}
