package io.sentinelha.quorum.stock;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The n servers that count, the master included. An acknowledged write is on k+1 of them, so any
 * n−k include one that has had it.
 *
 * @param confirmations k
 */
public record ServerSet(List<String> members, int confirmations) {

  public ServerSet {
    members = List.copyOf(isAscending(members) ? members : new TreeSet<>(members));
    if (confirmations < 1) {
      throw new IllegalArgumentException("k must be at least 1: " + confirmations);
    }
  }

  private static boolean isAscending(List<String> names) {
    for (int i = 1; i < names.size(); i++) {
      if (names.get(i - 1).compareTo(names.get(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  public int witnessesNeeded() {
    return Math.max(1, members.size() - confirmations);
  }

  /** Whether it has a master and k replicas. */
  public boolean canConfirm() {
    return members.size() > confirmations;
  }

  public boolean contains(String address) {
    return members.contains(address);
  }

  public int count(Collection<String> addresses) {
    return (int) members.stream().filter(addresses::contains).count();
  }

  /** The set whose witnesses meet every write that either set has confirmed. */
  public ServerSet union(ServerSet other) {
    return equals(other)
        ? this
        : new ServerSet(
            Stream.concat(members.stream(), other.members.stream()).toList(),
            Math.min(confirmations, other.confirmations));
  }
}
