package io.sentinelha.quorum.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WriteStopTest {

  @ParameterizedTest
  @CsvSource({"0, 10", "0, 0", "1, 3", "2, 0"})
  void everyStateOfAnInterruptedChangeCanBeStoppedAndResumed(int replicas, int lag) {
    WriteStop original = new WriteStop(replicas, lag);
    WriteStop stopped = original.stopped();
    // A stop sets the number first, and a resumption sets it last.
    WriteStop halfway = new WriteStop(stopped.minReplicas(), lag);

    assertThat(original.isStopped()).isFalse();
    assertThat(stopped.isStopped()).isTrue();
    assertThat(halfway.isStopped()).isEqualTo(lag > 0);
    for (WriteStop state : List.of(original, halfway, stopped)) {
      assertThat(state.stopped()).isEqualTo(stopped);
      assertThat(state.resumed()).isEqualTo(original);
    }
  }
}
