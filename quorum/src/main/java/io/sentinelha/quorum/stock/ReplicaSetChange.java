package io.sentinelha.quorum.stock;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which replica set a group should have. Safety does not depend on this choice, only on the steps
 * of {@link ReplicaSetRecord}.
 *
 * @param inSync the replicas that have caught up with the master, and have all its writes
 * @param overdue the servers that have not been in sync for a while, or were removed
 * @param shared the addresses under which two replicas acknowledge
 */
public record ReplicaSetChange(
    ServerSet present, String master, Set<String> inSync, Set<String> overdue, Set<String> shared) {

  /**
   * The part of a supervisor's wish that a majority shares. Otherwise two supervisors that see the
   * group differently would change it back and forth. Each server is decided by itself, so that a
   * disagreement about a new one does not keep a dead one in the set.
   *
   * @param isMajority whether a majority has a wish that meets a condition
   */
  public static ServerSet agreed(
      ServerSet present, ServerSet wanted, Predicate<Predicate<ServerSet>> isMajority) {
    Predicate<String> joins = name -> isMajority.test(wish -> wish.contains(name));
    Predicate<String> leaves =
        name -> !wanted.contains(name) && isMajority.test(wish -> !wish.contains(name));
    List<String> members = new ArrayList<>(present.members());
    members.addAll(wanted.members().stream().filter(joins).toList());
    boolean changesK = isMajority.test(wish -> wish.confirmations() == wanted.confirmations());
    ServerSet grown = new ServerSet(members, (changesK ? wanted : present).confirmations());
    members.removeIf(leaves);
    ServerSet next = new ServerSet(members, grown.confirmations());
    return next.canConfirm() || !wanted.canConfirm() ? next : grown;
  }

  /**
   * A member leaves only while k others are in sync, so the set keeps k+1. The exception is a
   * shared address: writes must stop rather than be confirmed by a server that no leader can fence.
   */
  public ServerSet wanted(int confirmations) {
    List<String> members = new ArrayList<>(present.members());
    if (inSync.size() >= confirmations) {
      members.removeAll(overdue);
    }
    members.removeAll(shared);
    members.add(master);
    members.addAll(inSync);
    return new ServerSet(members, confirmations);
  }
}
