package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The former primary died at 0. Attempts: 0-100, 1000-1200, 2000-2300, ... */
final class RedisReconnectTimingTest {

  @ParameterizedTest
  @CsvSource({
    "  900, 1000,  900, the next attempt is near",
    " 1015, 1000, 1320, some have just tried",
    " 1319, 1000, 1320, some may have just tried",
    " 1500, 1000, 1500, the next attempt comes in time",
    " 2015, 1000, 2420, the second one leaves more doubt",
    " 9500, 1000, 9500, nobody knows any more",
    " 1015, 2000, 1015, they have time enough",
    "  515,  500,  720, a short patience needs more of it",
  })
  void theAnnouncementWaitsUntilTheNextReconnectIsInTime(
      long now, long downAfter, long good, String why) {
    assertThat(RedisReconnectTiming.nextAnnounceTime(now, 0, downAfter)).as(why).isEqualTo(good);
  }

  @ParameterizedTest
  @CsvSource({"1015", "60000"})
  void noDelayIfNoConnectionBroke(long now) {
    assertThat(RedisReconnectTiming.nextAnnounceTime(now, EngineTime.NEVER, 1_000)).isEqualTo(now);
  }
}
