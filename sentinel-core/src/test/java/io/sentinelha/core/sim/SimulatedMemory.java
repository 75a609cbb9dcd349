package io.sentinelha.core.sim;

import io.sentinelha.core.engine.MemoryUse;

/** A server's {@code maxmemory} and its policy. All keys have the same size. */
public final class SimulatedMemory {

  private static final long KEY_BYTES = 1_000;

  private long maxKeys = Long.MAX_VALUE;
  private boolean isReported;
  private boolean evicts;

  /** Whether the supervisors' user may not run CONFIG SET. */
  boolean refusesConfig;

  /** Sets a limit, with {@code allkeys-lru}. */
  public void evictAbove(long keys) {
    maxKeys = keys;
    isReported = true;
    evicts = true;
  }

  /** Sets {@code maxmemory 0}. */
  public void removeLimit() {
    evictAbove(Long.MAX_VALUE);
  }

  /** Changes the limit, and keeps the policy. */
  void setMaxKeys(long keys) {
    maxKeys = keys;
  }

  /** Returns whether the server accepts the policy. */
  boolean setPolicy(String policy) {
    evicts = refusesConfig ? evicts : !policy.equals(MemoryUse.NO_EVICTION);
    return !refusesConfig;
  }

  boolean evicts() {
    return evicts;
  }

  public long maxKeys() {
    return maxKeys;
  }

  public boolean mustEvict(long keys) {
    return evicts && keys > maxKeys;
  }

  boolean isExhausted(long keys) {
    return !evicts && keys > maxKeys;
  }

  /** What INFO shows. */
  MemoryUse use(long keys) {
    return isReported
        ? new MemoryUse(
            maxKeys == Long.MAX_VALUE ? 0 : maxKeys * KEY_BYTES,
            keys * KEY_BYTES,
            evicts ? "allkeys-lru" : MemoryUse.NO_EVICTION)
        : MemoryUse.UNKNOWN;
  }
}
