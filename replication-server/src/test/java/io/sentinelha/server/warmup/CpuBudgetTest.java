package io.sentinelha.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CpuBudgetTest {

  private static final long POLL = 50;
  private static final long MINUTE = 60_000;

  @ParameterizedTest
  @ValueSource(longs = {15, 35, 150})
  void stepsTakeAFifthOfACore(long cost) {
    CpuBudget budget = new CpuBudget(0, 0);
    long cpu = 0;
    for (long now = 0; now < MINUTE; now += POLL) {
      cpu += budget.tryStep(now, cpu) ? cost : 0;
    }
    assertThat(cpu).isBetween(MINUTE / 5 - cost, MINUTE / 5 + cost);
  }

  @Test
  void aCompilationAfterAStepDelaysTheNext() {
    CpuBudget budget = new CpuBudget(0, 0);
    assertThat(budget.tryStep(0, 0)).isTrue();

    assertThat(budget.tryStep(499, 100)).isFalse();
    assertThat(budget.tryStep(500, 100)).isTrue();
  }

  @Test
  void idleTimeIsNotSavedForABurst() {
    CpuBudget budget = new CpuBudget(0, 0);
    assertThat(budget.tryStep(MINUTE, 0)).isTrue();

    assertThat(budget.tryStep(MINUTE + POLL, 40)).isFalse();
  }

  @Test
  void aBusyReplicaTakesRareSteps() {
    CpuBudget budget = new CpuBudget(0, 0);
    int steps = 0;
    for (long now = POLL; now <= MINUTE; now += POLL) {
      steps += budget.tryStep(now, now) ? 1 : 0;
    }
    assertThat(steps).isEqualTo(MINUTE / CpuBudget.LONGEST_PAUSE);
  }
}
