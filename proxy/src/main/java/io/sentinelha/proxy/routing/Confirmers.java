package io.sentinelha.proxy.routing;

import io.sentinelha.quorum.stock.ConfirmationRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The replicas whose confirmations count on a barrier's connection. */
public sealed interface Confirmers {

  /** What a new connection uses until a majority of the supervisors has answered. */
  default Confirmers withoutSupervisors() {
    return this;
  }

  /** The supervisors' k; 0 if they have named none. */
  default int confirmations() {
    return 0;
  }

  /** Every replica that WAIT counts. */
  record AnyReplica(String why) implements Confirmers {}

  /** None, so writes wait for the supervisors. */
  record Undecided() implements Confirmers {}

  /**
   * @param master the member that the agreeing supervisors name as the master
   * @param members the member for each address, in the form of {@link ServerNames#comparable}
   * @param confirmations the agreed k, even while the rule asks for all servers
   */
  record Members(
      ConfirmationRule rule, String master, Map<String, String> members, int confirmations)
      implements Confirmers {

    @Override
    public Confirmers withoutSupervisors() {
      return rule.withoutSupervisors()
          .<Confirmers>map(all -> new Members(all, master, members, confirmations))
          .orElseGet(Undecided::new);
    }

    /**
     * @param reachedAt the addresses by which the proxy has reached the connection's master
     * @param replicas the connections that have acknowledged the write
     * @param behind those that have not. If two connections have one member's address, either may
     *     be another server, so that member counts only with both
     * @param atLeast the proxy's own wait-replicas
     */
    public boolean confirms(
        List<String> reachedAt, List<String> replicas, List<String> behind, long atLeast) {
      Optional<String> leader =
          reachedAt.stream().map(members::get).filter(Objects::nonNull).findFirst();
      if (leader.isEmpty()) {
        return false;
      }
      List<String> others = new ArrayList<>(replicas.size());
      for (String replica : replicas) {
        String member = members.get(replica);
        if (member != null && !member.equals(leader.get())) {
          others.add(member);
        }
      }
      behind.forEach(replica -> others.removeIf(member -> member.equals(members.get(replica))));
      Optional<ConfirmationRule> forLeader =
          leader.get().equals(master) ? Optional.of(rule) : rule.withoutSupervisors();
      return forLeader.filter(it -> it.confirms(leader.get(), others)).isPresent()
          && (atLeast <= rule.set().confirmations() || rule.set().count(others) >= atLeast);
    }

    public boolean includes(String address) {
      String member = members.get(address);
      return member != null && rule.set().contains(member);
    }
  }
}
