package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.Ballot;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The replica set as a supervisor saves it. A leader proposes a record after it has won an election
 * for a certain master, and only a supervisor whose last vote is for that leader accepts it.
 *
 * <p>A change has two steps. Once a majority has saved the record, proxies count only the {@code
 * confirming} servers. A server that has left still counts in failovers, until the record is {@link
 * #settled}.
 *
 * @param confirming the servers whose confirmations the proxies count
 * @param deciding the servers that count in a failover: also those that may alone have a write
 */
public record ReplicaSetRecord(
    long epoch, String leader, ServerSet confirming, ServerSet deciding) {

  public ReplicaSetRecord {
    if (!deciding.equals(deciding.union(confirming))) {
      throw new IllegalArgumentException(deciding + " does not include " + confirming);
    }
  }

  /**
   * @param before the result of {@link #forFailover} in the leader's election
   */
  public static ReplicaSetRecord propose(
      long epoch, String leader, ServerSet wanted, ServerSet before) {
    return new ReplicaSetRecord(epoch, leader, wanted, before.union(wanted));
  }

  /**
   * The servers that count in a failover. Any record that a proxy uses is saved by a majority, so a
   * majority's records include it or a later one. Without such a majority, all known servers count
   * too. They do not replace the records, because an operator can remove a server or raise k before
   * the change is settled.
   *
   * @param ofVoters the records of the leader and its voters, by their answers after the vote
   */
  public static ServerSet forFailover(
      List<ReplicaSetRecord> ofVoters, int supervisors, ServerSet known) {
    int majority = Ballot.majority(supervisors);
    if (ofVoters.size() < majority) {
      return ofVoters.stream().map(ReplicaSetRecord::deciding).reduce(known, ServerSet::union);
    }
    // Epochs repeat after a loss of state, so the highest one alone could be outdated.
    return ofVoters.stream()
        .sorted(Comparator.comparingLong(ReplicaSetRecord::epoch).reversed())
        .limit(majority)
        .map(ReplicaSetRecord::deciding)
        .reduce(ServerSet::union)
        .orElseThrow();
  }

  /** Identifies a proposal. Two leaders can share an epoch after a loss of state. */
  public String version() {
    return epoch + "." + leader;
  }

  public boolean isSettled() {
    return deciding.equals(confirming);
  }

  /**
   * Whether the former members hold no write alone any more. First a majority saves this record.
   * Then the leader closes the proxies' connections to the master, which makes each of them read
   * the record again. Then it reads the master's offset.
   *
   * @param caughtUp the replicas that it has since seen linked to the master, at that offset
   */
  public boolean maySettle(String master, Collection<String> caughtUp) {
    return confirming.contains(master) && confirming.count(caughtUp) >= confirming.confirmations();
  }

  public ReplicaSetRecord settled() {
    return new ReplicaSetRecord(epoch, leader, confirming, confirming);
  }
}
