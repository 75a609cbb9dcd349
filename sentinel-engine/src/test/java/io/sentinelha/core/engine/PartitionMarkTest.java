package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.standby.WriteStop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mark refuses writes, and contains the settings that it has replaced. */
final class PartitionMarkTest {

  private static PartitionMark after(PartitionMark before, List<ServerSetting> changes) {
    List<ServerSetting> all = new ArrayList<>(changes);
    all.add(ServerSetting.of("min-replicas-to-write", before.minReplicas()));
    all.add(ServerSetting.of("min-replicas-max-lag", before.maxLagSeconds()));
    return PartitionMark.of(all).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "0, 7", "0, 0", "2, 0"})
  void liftingRestoresTheOperatorsSettings(int replicas, int lag) {
    PartitionMark own = new PartitionMark(replicas, lag);

    PartitionMark marked = after(own, own.toSet());

    assertThat(own.isSet()).isFalse();
    assertThat(marked.isSet()).isTrue();
    assertThat(marked.maxLagSeconds()).isPositive();
    assertThat(marked.toSet()).isEmpty();
    assertThat(WriteStop.isMark(marked.minReplicas())).isFalse();
    assertThat(after(marked, marked.toLift())).isEqualTo(own);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "1000000, 10", "1500000, 10"})
  void anOperatorsGuardAndASourcesStopAreNoMark(int replicas, int lag) {
    PartitionMark found = new PartitionMark(replicas, lag);

    assertThat(found.isSet()).isFalse();
    assertThat(found.toSet()).isEmpty();
  }
}
