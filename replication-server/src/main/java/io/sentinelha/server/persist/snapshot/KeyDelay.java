package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.server.engine.Registry;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Redis' settings that slow saving and loading down, so that a test can act in the middle. */
public enum KeyDelay {
  SAVE("rdb-key-save-delay"),
  LOAD("key-load-delay");

  private static final long SLICE_MICROS = 10_000;

  private final String directive;

  KeyDelay(String directive) {
    this.directive = directive;
  }

  public static void register(Registry registry) {
    for (KeyDelay each : values()) {
      registry.setting(
          LongSetting.of(each.directive, 0, Integer.MIN_VALUE, Integer.MAX_VALUE).hidden());
    }
  }

  /** Microseconds for each key. Below 0 they mean a fraction of one, which is not waited for. */
  public long micros(Settings settings) {
    return settings.find(directive) instanceof LongSetting delay ? Math.max(0, delay.value()) : 0;
  }

  public static void pass(long micros, BooleanSupplier isCancelled) {
    for (long left = micros; left > 0 && !isCancelled.getAsBoolean(); left -= SLICE_MICROS) {
      LockSupport.parkNanos(1000 * Math.min(left, SLICE_MICROS));
    }
  }
}
