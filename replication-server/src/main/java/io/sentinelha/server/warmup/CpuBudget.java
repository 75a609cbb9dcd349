package io.sentinelha.server.warmup;

/**
 * Decides when the next step of a warm-up may run. It counts the CPU time of the whole process,
 * because the JIT compilers take more of it than the steps do. All times are in milliseconds.
 */
final class CpuBudget {

  /** A fifth of a core. */
  private static final long TIME_PER_CPU_TIME = 5;

  /** A replica whose own work exceeds the budget still takes a step this often. */
  static final long LONGEST_PAUSE = 2_000;

  /** The most CPU time that later steps make up for, so that an earlier load does not count. */
  private static final long LARGEST_DEBT = 1_000;

  /** Makes up for a step that was asked for late, but allows no burst. */
  private static final long LARGEST_CREDIT = 100;

  private long cpuTime;
  private long paidAt;
  private long steppedAt;

  CpuBudget(long now, long cpuTime) {
    this.cpuTime = cpuTime;
    this.paidAt = now;
    this.steppedAt = now;
  }

  /** Whether a step may run now; if so, it counts as taken. */
  boolean tryStep(long now, long cpuTimeNow) {
    paidAt += TIME_PER_CPU_TIME * (cpuTimeNow - cpuTime);
    paidAt = Math.min(paidAt, now + TIME_PER_CPU_TIME * LARGEST_DEBT);
    cpuTime = cpuTimeNow;
    if (now < Math.min(paidAt, steppedAt + LONGEST_PAUSE)) {
      return false;
    }
    paidAt = Math.max(paidAt, now - LARGEST_CREDIT);
    steppedAt = now;
    return true;
  }
}
