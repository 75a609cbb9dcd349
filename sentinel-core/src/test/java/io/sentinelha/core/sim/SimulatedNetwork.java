package io.sentinelha.core.sim;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The simulated network. Each direction between two hosts can be partitioned separately. Every
 * message draws its own delay, so messages on different connections can be reordered.
 */
public final class SimulatedNetwork {

  /** What happens to one message. */
  enum Fate {
    ARRIVES,
    /** The message and those after it are delayed by retransmission. */
    STALLS,
    /** The connection is dropped. */
    BREAKS
  }

  private static final int MAX_HOSTS = 64;
  private static final int PARTS = 100_000;

  private final SplittableRandom random;
  private final long[] cuts = new long[MAX_HOSTS];
  private final Set<SimulatedConnection> holding = new LinkedHashSet<>();
  private boolean anyCut;
  private int latencySpread = 2;
  private int breaks;
  private int stalls;
  private int duplicates;

  SimulatedNetwork(SplittableRandom random) {
    this.random = random;
  }

  /** Sets the maximum latency. The minimum is 1 ms. */
  public void latencyUpTo(int millis) {
    latencySpread = millis;
  }

  /** Sets how many of 100,000 messages break their connection, and how many stall it. */
  public void disturb(int breaking, int stalling) {
    breaks = breaking;
    stalls = stalling;
  }

  /** Whether messages stall or connections break at random. */
  public boolean isDisturbed() {
    return breaks + stalls > 0;
  }

  /** Sets how many of 100,000 hello messages are delivered again, up to 8 s later. */
  public void duplicate(int hellos) {
    duplicates = hellos;
  }

  long latency() {
    return 1L + random.nextInt(latencySpread);
  }

  Fate fate() {
    if (breaks + stalls == 0) {
      return Fate.ARRIVES;
    }
    int drawn = random.nextInt(PARTS);
    return drawn < breaks ? Fate.BREAKS : drawn < breaks + stalls ? Fate.STALLS : Fate.ARRIVES;
  }

  long stall() {
    return 200L + random.nextInt(2_000);
  }

  long retransmission() {
    return 1L + random.nextInt(300);
  }

  boolean isDuplicated() {
    return duplicates > 0 && random.nextInt(PARTS) < duplicates;
  }

  long duplicateDelay() {
    return random.nextInt(8) == 0 ? 1L + random.nextInt(8_000) : 1L + random.nextInt(50);
  }

  /** Cuts one direction. */
  public void cutOneWay(SimulatedHost from, SimulatedHost to) {
    cuts[from.index] |= 1L << to.index;
    anyCut = true;
  }

  /** Cuts both directions. */
  public void cut(SimulatedHost a, SimulatedHost b) {
    cutOneWay(a, b);
    cutOneWay(b, a);
  }

  public void restoreOneWay(SimulatedHost from, SimulatedHost to) {
    cuts[from.index] &= ~(1L << to.index);
    releaseHeld();
  }

  public void restore(SimulatedHost a, SimulatedHost b) {
    restoreOneWay(a, b);
    restoreOneWay(b, a);
  }

  /** Heals all partitions. */
  public void heal() {
    java.util.Arrays.fill(cuts, 0);
    anyCut = false;
    releaseHeld();
  }

  public boolean isCut(SimulatedHost from, SimulatedHost to) {
    return anyCut && (cuts[from.index] & 1L << to.index) != 0;
  }

  void holds(SimulatedConnection connection) {
    holding.add(connection);
  }

  private void releaseHeld() {
    holding.removeIf(SimulatedConnection::release);
  }
}
