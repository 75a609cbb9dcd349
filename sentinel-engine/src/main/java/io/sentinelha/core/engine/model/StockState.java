package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a supervisor keeps only for a lossless group of Redis or Valkey servers. */
public final class StockState {

  /**
   * A leader's wait for the replication ID under which its master gets replicas.
   *
   * @param seen the replication IDs that existed before the commit
   * @param committedAt {@link EngineTime#NEVER} until then
   */
  public record Closing(Epoch epoch, Set<String> seen, long committedAt) {}

  /**
   * A leader's progress in completing a change of the replica set.
   *
   * @param since when this step began
   * @param target the master's position after the proxies' connections were closed
   */
  public record Settling(Epoch epoch, Step step, long since, Optional<ReplicationPosition> target) {

    /** What it waits for. */
    public enum Step {
      MAJORITY,
      BARRIERS,
      MASTER,
      REPLICAS
    }
  }

  /** Where the master was, in one configuration, once a replica's process had ended. */
  public record Stop(Epoch epoch, ReplicationPosition at) {}

  /** The master has refused to list or close the proxies' connections. */
  public record Refusal(String error, long at) {}

  /** Change it through {@link MonitoredMaster#remember}, which saves it. */
  public StockMemory memory;

  /** The leaders for which this process has voted, since its configuration's epoch. */
  public final Set<StockMemory.Leader> supported = new LinkedHashSet<>();

  /** The last summary with a configuration that one of those leaders has made. */
  public Optional<GroupSummary> proposal = Optional.empty();

  /** When the configuration last changed. An earlier INFO may be of another history. */
  public long configuredAt = EngineTime.NEVER;

  /** The time from its vote to that configuration. */
  public long attemptMillis;

  /** The same by {@link #tick}, if this supervisor has made it. */
  public long announcedAt;

  /** When the master was last re-elected. */
  public long reelectedAt = EngineTime.NEVER;

  /** Only INFO that was requested since then can make this supervisor vouch again. */
  public long doubtedAt;

  /** When the master was last seen with its role. */
  public long masterSeenAt = EngineTime.NEVER;

  public Optional<Closing> closing = Optional.empty();
  public Optional<Settling> settling = Optional.empty();
  public Optional<Refusal> refusal = Optional.empty();

  /** Paces the elections that change the replica set. */
  public final RetryBackoff changeRetry = new RetryBackoff();

  /** By replica: since when the master has not listed it as a replica that acknowledges. */
  public final Map<Endpoint, Long> absentSince = new LinkedHashMap<>();

  /** By address: since when two connections have acknowledged under it. */
  public final Map<Endpoint, Long> sharedSince = new LinkedHashMap<>();

  /** By replica outside the set: where the master was when it began to acknowledge. */
  public final Map<Endpoint, ReplicationPosition> joinTargets = new LinkedHashMap<>();

  /** By replica. */
  public final Map<Endpoint, Stop> stops = new LinkedHashMap<>();

  /**
   * Whether the replicas are known from a file or a master's INFO. Hellos reveal only former
   * masters.
   */
  public boolean hasReplicaList;

  /** Second addresses of known servers, which are not learned from a peer again. */
  public final Set<Endpoint> duplicates = new LinkedHashSet<>();

  private long ticks;

  StockState(DurableState.Primary saved) {
    hasReplicaList = !saved.replicas().isEmpty();
    memory = saved.stock();
  }

  /** A number that orders events exactly, even within one millisecond. */
  public long tick() {
    return ++ticks;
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
