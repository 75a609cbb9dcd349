package io.sentinelha.core.engine;

/**
 * What INFO shows of a node's memory and of its limit.
 *
 * @param limit {@code maxmemory} in bytes; 0 for none
 * @param used the bytes that count towards the limit
 * @param policy {@code maxmemory-policy}; empty if it is unknown
 */
public record MemoryUse(long limit, long used, String policy) {

  /** Which keys a master deletes at its limit. Each constant includes the one before it. */
  public enum Evicts {
    NO_KEYS,
    EXPIRING_KEYS,
    ALL_KEYS
  }

  public static final String NO_EVICTION = "noeviction";

  public static final MemoryUse UNKNOWN = new MemoryUse(0, 0, "");

  public boolean isKnown() {
    return !policy.isEmpty();
  }

  public Evicts evicts() {
    if (limit <= 0 || !isKnown() || policy.equals(NO_EVICTION)) {
      return Evicts.NO_KEYS;
    }
    return policy.startsWith("volatile-") ? Evicts.EXPIRING_KEYS : Evicts.ALL_KEYS;
  }
}
