package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.AofState;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.MemoryUse;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class SkipCounterTest {

  private static final OptionalLong FULL_BACKLOG = OptionalLong.empty();

  private final SkipCounter skips = new SkipCounter();

  private static KeyStats stats(long errors, OptionalLong backlogStart) {
    return new KeyStats(
        0,
        0,
        KeyStats.Load.NOTHING,
        false,
        errors > 0,
        AofState.NONE,
        errors,
        backlogStart,
        MemoryUse.UNKNOWN,
        false);
  }

  private void see(long errors) {
    skips.processSeen(stats(errors, OptionalLong.of(1)), true);
    skips.reported(stats(errors, OptionalLong.of(1)), 0, false);
  }

  @Test
  void onlyAFullSyncEndsTheLackAndOnlyGrowthBringsItBack() {
    see(0);
    skips.reported(stats(1, FULL_BACKLOG), 500, false);
    assertThat(skips.lacksWrites()).isTrue();

    skips.reported(stats(1, OptionalLong.of(400)), 900, false);
    assertThat(skips.lacksWrites()).as("after the backlog was enlarged").isTrue();

    skips.reported(stats(1, OptionalLong.of(2_001)), 1_000, false);
    assertThat(skips.mayLackWrites()).isFalse();

    skips.reported(stats(2, OptionalLong.of(2_001)), 2_000, false);
    assertThat(skips.lacksWrites()).isTrue();
  }

  @Test
  void errorsFromBeforeTheFirstInfoAreOnlyADoubt() {
    see(3);

    assertThat(skips.mayLackWrites()).isTrue();
    assertThat(skips.lacksWrites()).isFalse();
  }

  @Test
  void theMastersDataIsTheGroupsData() {
    see(3);
    skips.reported(stats(3, OptionalLong.of(1)), 100, true);
    skips.reported(stats(3, OptionalLong.of(1)), 200, false);

    assertThat(skips.mayLackWrites()).isFalse();
  }
}
