package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.TunablePeriod;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The current value of each {@link TunablePeriod}. */
public final class PeriodSettings {

  private static final long MAX_MILLIS = 1L << 44;

  private final Map<TunablePeriod, Long> millis = new EnumMap<>(TunablePeriod.class);

  PeriodSettings() {
    for (TunablePeriod period : TunablePeriod.values()) {
      millis.put(period, period.defaultMillis());
    }
  }

  public long of(TunablePeriod period) {
    return millis.getOrDefault(period, period.defaultMillis());
  }

  /** Caps the value at a few centuries, so that deadlines cannot overflow. */
  public void set(TunablePeriod period, long value) {
    millis.put(period, Math.min(value, MAX_MILLIS));
  }

  /** All periods by wire name, in order. */
  public Map<String, Long> snapshot() {
    Map<String, Long> all = new LinkedHashMap<>();
    for (TunablePeriod period : TunablePeriod.values()) {
      all.put(period.wireName(), of(period));
    }
    return all;
  }
}
