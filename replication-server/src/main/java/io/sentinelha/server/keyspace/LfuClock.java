package io.sentinelha.server.keyspace;

import io.sentinelha.resp.config.LongSetting;
import java.util.random.RandomGenerator;

/**
 * The LFU clock: an 8-bit logarithmic access counter that decays over time, and 16 bits for the
 * minute of the last access.
 *
 * @see "redis: src/evict.c, LFULogIncr"
 */
record LfuClock(RandomGenerator random, LongSetting logFactor, LongSetting decayMinutes)
    implements AccessClock {

  private static final int INITIAL_COUNTER = 5;
  private static final int MAX_COUNTER = 255;
  private static final int MINUTES = 0xffff;

  private static int minutes(long nowMillis) {
    return (int) (nowMillis / 60_000) & MINUTES;
  }

  @Override
  public int initial(long nowMillis) {
    return minutes(nowMillis) << 8 | INITIAL_COUNTER;
  }

  @Override
  public int accessed(int before, long nowMillis) {
    int counter = frequency(before, nowMillis);
    if (counter < MAX_COUNTER) {
      double above = Math.max(0, counter - INITIAL_COUNTER);
      if (random.nextDouble() < 1 / (above * logFactor.value() + 1)) {
        counter++;
      }
    }
    return minutes(nowMillis) << 8 | counter;
  }

  @Override
  public long idleSeconds(int bits, long nowMillis) {
    return -1;
  }

  @Override
  public int loaded(long idle, int frequency, long nowMillis) {
    return frequency < 0
        ? initial(nowMillis)
        : minutes(nowMillis) << 8 | Math.min(frequency, MAX_COUNTER);
  }

  @Override
  public int frequency(int bits, long nowMillis) {
    int counter = bits & 0xff;
    long each = decayMinutes.value();
    int passed = (minutes(nowMillis) - (bits >>> 8)) & MINUTES;
    return each == 0 ? counter : (int) Math.max(0, counter - passed / each);
  }
}
