package io.sentinelha.server.observe;

import io.sentinelha.resp.server.stats.Stats;

/** What is counted of keys and replication. */
public final class DataStats extends Stats {
  public long expired;
  public long evicted;
  public long evictedClients;
  public long expiryNanos;

  /** Searches for expired keys that ended because of the time. */
  public long expiryCutShort;

  public long hits;
  public long misses;

  /** Full resynchronisations that replicas have asked for. */
  public long fullSyncs;

  public long partialSyncs;

  /** Partial ones that were refused. */
  public long partialSyncsRefused;

  /** Of links to masters and replicas. */
  public long replicationBytesIn;

  public long replicationBytesOut;

  @Override
  public void reset() {
    super.reset();
    expired = 0;
    evicted = 0;
    evictedClients = 0;
    expiryNanos = 0;
    hits = 0;
    misses = 0;
    fullSyncs = 0;
    partialSyncs = 0;
    partialSyncsRefused = 0;
    replicationBytesIn = 0;
    replicationBytesOut = 0;
  }
}
