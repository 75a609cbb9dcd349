package io.sentinelha.server.keyspace;

import io.sentinelha.server.store.Items;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The values of {@code maxmemory-policy}, which decides which keys are evicted first. */
public enum EvictionPolicy {
  VOLATILE_LRU,
  VOLATILE_LFU,
  VOLATILE_RANDOM,
  VOLATILE_TTL,
  ALLKEYS_LRU,
  ALLKEYS_LFU,
  ALLKEYS_RANDOM,
  NOEVICTION,
  VOLATILE_LRM,
  ALLKEYS_LRM;

  /** The name used in the configuration. */
  public String configName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static EvictionPolicy named(String configName) {
    return valueOf(configName.replace('-', '_').toUpperCase(Locale.ROOT));
  }

  boolean isVolatile() {
    return this == VOLATILE_LRU
        || this == VOLATILE_LRM
        || this == VOLATILE_LFU
        || this == VOLATILE_RANDOM
        || this == VOLATILE_TTL;
  }

  /** True for the least-recently-modified policies of Redis 8.6. */
  public boolean ignoresReads() {
    return this == VOLATILE_LRM || this == ALLKEYS_LRM;
  }

  static List<String> configNames(boolean ignoreReads) {
    return Arrays.stream(values())
        .filter(policy -> policy.ignoresReads() == ignoreReads)
        .map(EvictionPolicy::configName)
        .toList();
  }

  boolean isRandom() {
    return this == VOLATILE_RANDOM || this == ALLKEYS_RANDOM;
  }

  boolean isLfu() {
    return this == VOLATILE_LFU || this == ALLKEYS_LFU;
  }

  /** Items with a higher score are evicted first. */
  long score(Object item, AccessClock clock, long nowMillis) {
    return switch (this) {
      case VOLATILE_TTL -> Long.MAX_VALUE - Items.expireAt(item);
      case VOLATILE_LFU, ALLKEYS_LFU -> 255 - clock.frequency(Items.access(item), nowMillis);
      default -> clock.idleSeconds(Items.access(item), nowMillis);
    };
  }
}
