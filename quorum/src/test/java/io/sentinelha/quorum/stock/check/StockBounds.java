package io.sentinelha.quorum.stock.check;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One run of the check.
 *
 * @param confirmations k
 * @param hasProxy whether a proxy acknowledges the writes; otherwise any k replicas confirm them
 * @param hasPriorityZero whether the last server may not serve clients
 * @param hasOneVoter whether only the third supervisor votes, so that no leader learns of the other
 *     by its request
 * @param firstMembers how many servers the replica set has at first; the others still replicate. 0
 *     if no set is saved yet, as after a conversion
 */
record StockBounds(
    int servers,
    int confirmations,
    Files files,
    boolean hasProxy,
    boolean hasPriorityZero,
    boolean hasOneVoter,
    int firstMembers,
    Map<Fault, Integer> budget) {

  enum Files {
    ALWAYS,
    EVERYSEC,
    SNAPSHOTS
  }

  static StockBounds group(int servers, int confirmations) {
    return new StockBounds(
        servers, confirmations, Files.ALWAYS, false, false, false, servers, Map.of());
  }

  StockBounds with(Files other) {
    return new StockBounds(
        servers,
        confirmations,
        other,
        hasProxy,
        hasPriorityZero,
        hasOneVoter,
        firstMembers,
        budget);
  }

  StockBounds withProxy(int members) {
    return new StockBounds(
        servers, confirmations, files, true, hasPriorityZero, hasOneVoter, members, budget);
  }

  StockBounds withPriorityZero() {
    return new StockBounds(
        servers, confirmations, files, hasProxy, true, hasOneVoter, firstMembers, budget);
  }

  StockBounds withOneVoter() {
    return new StockBounds(
        servers, confirmations, files, hasProxy, hasPriorityZero, true, firstMembers, budget);
  }

  /** As many elections, each of which may promote a server. */
  StockBounds promotions(int count) {
    return allow(count, Fault.ELECTION).allow(count, Fault.PROMOTION);
  }

  StockBounds allow(Fault... faults) {
    StockBounds more = this;
    for (Fault fault : faults) {
      more = more.allow(1, fault);
    }
    return more;
  }

  StockBounds allow(int count, Fault fault) {
    Map<Fault, Integer> more = new EnumMap<>(Fault.class);
    more.putAll(budget);
    more.merge(fault, count, Integer::sum);
    return new StockBounds(
        servers, confirmations, files, hasProxy, hasPriorityZero, hasOneVoter, firstMembers, more);
  }

  int limit(Fault fault) {
    return budget.getOrDefault(fault, 0);
  }

  @Override
  public String toString() {
    String steps =
        budget.entrySet().stream()
            .map(e -> e.getValue() + " " + e.getKey())
            .collect(Collectors.joining(", "));
    return "n=%d k=%d %s%s%s%s: %s"
        .formatted(
            servers,
            confirmations,
            files,
            hasProxy ? ", proxy with " + firstMembers + " members" : "",
            hasPriorityZero ? ", priority 0" : "",
            hasOneVoter ? ", one voter" : "",
            steps)
        .toLowerCase(Locale.ROOT);
  }
}
