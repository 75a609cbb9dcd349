package io.sentinelha.core.engine;

import java.util.Locale;
import java.util.Optional;

/**
 * The periods that {@code SENTINEL DEBUG} shows and changes, in its order and in milliseconds. They
 * are upper bounds: the engine reacts to events at once.
 */
public enum TunablePeriod {
  INFO_PERIOD(10_000),
  PING_PERIOD(1_000),
  ASK_PERIOD(1_000),
  PUBLISH_PERIOD(2_000),
  DEFAULT_DOWN_AFTER(30_000),
  DEFAULT_FAILOVER_TIMEOUT(180_000),
  TILT_TRIGGER(2_000),
  TILT_PERIOD(30_000),
  SLAVE_RECONF_TIMEOUT(10_000),
  MIN_LINK_RECONNECT_PERIOD(15_000),
  ELECTION_TIMEOUT(10_000),
  SCRIPT_MAX_RUNTIME(60_000),
  SCRIPT_RETRY_DELAY(30_000);

  private final long defaultMillis;

  TunablePeriod(long defaultMillis) {
    this.defaultMillis = defaultMillis;
  }

  public long defaultMillis() {
    return defaultMillis;
  }

  public String wireName() {
    return name().replace('_', '-');
  }

  /** Finds a period by its wire name, ignoring case. */
  public static Optional<TunablePeriod> named(String text) {
    String name = text.toUpperCase(Locale.ROOT).replace('-', '_');
    for (TunablePeriod period : values()) {
      if (period.name().equals(name) && text.indexOf('_') < 0) {
        return Optional.of(period);
      }
    }
    return Optional.empty();
  }
}
