package io.sentinelha.core.sim.check;

import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;

/** Measures the time in which the first group accepts no write, from its first write on. */
public final class WriteGaps implements SimulationObserver {

  /** A shorter gap is a client's pause between two writes. */
  private static final long SHORTEST_GAP_MILLIS = 1_000;

  private final SimulationRun world;
  private long lastWriteAt = -1;
  private long endedGaps;

  public WriteGaps(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    if (by.group.equals(SimulationRun.MASTER)) {
      endedGaps += presentGap();
      lastWriteAt = world.scheduler.now();
    }
  }

  /** The time since the last write; 0 while writes are accepted. */
  public long presentGap() {
    long gap = world.scheduler.now() - lastWriteAt;
    return lastWriteAt >= 0 && gap >= SHORTEST_GAP_MILLIS ? gap : 0;
  }

  public long totalMillis() {
    return endedGaps + presentGap();
  }
}
