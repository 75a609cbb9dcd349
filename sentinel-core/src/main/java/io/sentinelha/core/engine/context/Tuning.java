package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Period;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The current value of each {@link Period}. */
public final class Tuning {

  private static final long MOST_MILLIS = 1L << 44;

  private final Map<Period, Long> millis = new EnumMap<>(Period.class);

  Tuning() {
    for (Period period : Period.values()) {
      millis.put(period, period.defaultMillis());
    }
  }

  public long of(Period period) {
    return millis.getOrDefault(period, period.defaultMillis());
  }

  /** Caps the value at a few centuries, so that deadlines cannot overflow. */
  public void set(Period period, long value) {
    millis.put(period, Math.min(value, MOST_MILLIS));
  }

  void pass(Archive archive) {
    for (Period period : Period.values()) {
      set(period, archive.number(of(period)));
    }
  }

  /** All periods by wire name, in order. */
  public Map<String, Long> snapshot() {
    Map<String, Long> all = new LinkedHashMap<>();
    for (Period period : Period.values()) {
      all.put(period.wireName(), of(period));
    }
    return all;
  }
}
