package io.sentinelha.core.runtime;

/** A millisecond clock that is not affected by changes to the time of day. */
@FunctionalInterface
interface MonotonicClock {

  long millis();

  /** The system's monotonic clock, beginning at 1 so that no moment is mistaken for "never". */
  static MonotonicClock system() {
    long origin = System.nanoTime();
    return () -> 1 + (System.nanoTime() - origin) / 1_000_000;
  }
}
