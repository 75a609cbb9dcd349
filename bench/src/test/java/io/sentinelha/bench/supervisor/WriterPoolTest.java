package io.sentinelha.bench.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the statistics over several writers. */
final class WriterPoolTest {

  private static final long MILLI = 1_000_000;
  private static final long[] ANSWERS = {
    MILLI, 2 * MILLI, 40 * MILLI, 41 * MILLI, 51 * MILLI, 52 * MILLI
  };

  @Test
  void thePauseIsTheLongestTimeWithoutAnAnswer() {
    assertThat(WriterPool.longestPause(ANSWERS, 0, 60 * MILLI)).isEqualTo(38);
  }

  @Test
  void aPauseCountsWhereItEnds() {
    assertThat(WriterPool.longestPause(ANSWERS, 0, 39 * MILLI)).isEqualTo(1);
    assertThat(WriterPool.longestPause(ANSWERS, 39 * MILLI, 40 * MILLI)).isEqualTo(38);
    assertThat(WriterPool.longestPause(ANSWERS, 40 * MILLI, 60 * MILLI)).isEqualTo(10);
  }

  @Test
  void withoutTwoAnswersThereIsNoPause() {
    assertThat(WriterPool.longestPause(new long[0], 0, MILLI)).isZero();
    assertThat(WriterPool.longestPause(new long[] {MILLI}, 0, MILLI)).isZero();
  }

  @Test
  void errorsAreSummedByMessage() {
    Map<String, Long> sum =
        WriterPool.sum(
            List.of(Map.of("READONLY", 2L), Map.of(), Map.of("READONLY", 1L, "reset", 4L)));

    assertThat(sum).isEqualTo(Map.of("READONLY", 3L, "reset", 4L));
  }
}
