package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.server.engine.DataCommandRegistry;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Redis's hidden settings that slow down saving and loading, so that tests can intervene. */
public enum KeyDelay {
  SAVE("rdb-key-save-delay"),
  LOAD("key-load-delay");

  private static final long SLICE_MICROS = 10_000;

  private final String directive;

  KeyDelay(String directive) {
    this.directive = directive;
  }

  public static void register(DataCommandRegistry registry) {
    for (KeyDelay each : values()) {
      registry.setting(
          LongSetting.of(each.directive, 0, Integer.MIN_VALUE, Integer.MAX_VALUE).hidden());
    }
  }

  /** The delay per key. Negative values, which mean fractions of a microsecond, count as 0. */
  public long micros(Settings settings) {
    return settings.find(directive) instanceof LongSetting delay ? Math.max(0, delay.value()) : 0;
  }

  public static void sleep(long micros, BooleanSupplier isCancelled) {
    for (long left = micros; left > 0 && !isCancelled.getAsBoolean(); left -= SLICE_MICROS) {
      LockSupport.parkNanos(1000 * Math.min(left, SLICE_MICROS));
    }
  }
}
