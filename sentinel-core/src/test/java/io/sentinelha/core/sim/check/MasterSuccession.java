package io.sentinelha.core.sim.check;

import io.sentinelha.core.sim.SimulatedDataServer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Follows one group's masters, and decides at each change which of the writes that the new master
 * lacks are the replaced master's last ones. Only those may be erased.
 */
final class MasterSuccession {

  private SimulatedDataServer master;

  /** The writes that the master took over or has accepted, even if it has lost them since. */
  private BitSet inherited = new BitSet();

  /** The writes that have outlasted the bound, and those that should never have been accepted. */
  private final BitSet established = new BitSet();

  private final BitSet expendable = new BitSet();
  private final Map<Integer, Long> acceptedAt = new HashMap<>();

  MasterSuccession(SimulatedDataServer first) {
    this.master = first;
  }

  SimulatedDataServer master() {
    return master;
  }

  long acceptedAt(int write) {
    return acceptedAt.getOrDefault(write, -1L);
  }

  /** With {@code isOverdue}, the server's level should have made it refuse the write. */
  void accepted(int write, SimulatedDataServer by, long now, boolean isOverdue) {
    acceptedAt.put(write, now);
    established.set(write, isOverdue);
    if (by == master) {
      inherited.set(write);
    } else if (!isOverdue) {
      expendable.set(write);
    }
  }

  /** The master's writes up to this time are no longer its last ones. */
  void establishUpTo(long moment) {
    BitSet recent = (BitSet) inherited.clone();
    recent.andNot(established);
    recent.stream().filter(write -> acceptedAt(write) <= moment).forEach(established::set);
  }

  /**
   * Another server has become the master.
   *
   * @param passedOver the writes that another choice would have kept
   */
  void takeOver(SimulatedDataServer next, BitSet passedOver) {
    BitSet held = next.data().writeIds();
    inherited.andNot(established);
    inherited.andNot(passedOver);
    expendable.or(inherited);
    expendable.andNot(held);
    inherited = held;
    master = next;
  }

  /** These writes may be erased, although they are not a master's last ones. */
  void giveUp(BitSet writes) {
    expendable.or(writes);
  }

  /** Removes the writes that may be erased. */
  void retainProtected(BitSet writes) {
    writes.andNot(expendable);
  }

  boolean isEstablished(int write) {
    return established.get(write);
  }
}
