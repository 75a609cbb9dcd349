package io.sentinelha.server.observe;

import io.sentinelha.resp.server.stats.CommandServerStats;
import java.time.Duration;

/** The keyspace and replication counters of INFO stats. */
public final class DataStats extends CommandServerStats {
  public long expired;
  public long expiredFields;
  public long evicted;
  public long evictedClients;
  public long expiryNanos;

  /** Active expiry cycles that stopped at their time limit. */
  public long expiryTimeCapReached;

  private long lacksDeduplicationUntil;

  public long hits;
  public long misses;

  /** Full resynchronizations served to replicas. */
  public long fullSyncs;

  public long partialSyncs;

  /** PSYNC requests that fell back to a full resynchronization. */
  public long partialSyncsRefused;

  /** Traffic on links to the master and to replicas. */
  public long replicationBytesIn;

  public long replicationBytesOut;

  @Override
  public void reset() {
    super.reset();
    expired = 0;
    expiredFields = 0;
    evicted = 0;
    evictedClients = 0;
    expiryNanos = 0;
    expiryTimeCapReached = 0;
    hits = 0;
    misses = 0;
    fullSyncs = 0;
    partialSyncs = 0;
    partialSyncsRefused = 0;
    replicationBytesIn = 0;
    replicationBytesOut = 0;
  }

  public void skippedDeduplication(long now) {
    lacksDeduplicationUntil = now + Duration.ofMinutes(10).toMillis();
  }

  /**
   * Whether the master or the AOF has used XADD IDMP recently, so that clients may depend on it.
   */
  public boolean lacksDeduplication(long now) {
    return now < lacksDeduplicationUntil;
  }
}
