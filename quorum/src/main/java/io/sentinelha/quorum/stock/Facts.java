package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.history.ForkLog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What an elected leader knows when it chooses the next master.
 *
 * @param replicaSet see {@link ReplicaSetRecord#forFailover}; empty if this supervisor may know
 *     only a part of the group
 * @param lastMaster the master in the configuration of the leader and its voters
 * @param isCertain whether a majority {@link Vouching vouches} that no server has replaced it
 * @param fenced with {@code unfenced}, all known servers, also those outside the replica set
 * @param latestEpoch of the configuration that names it; empty if a voter may have a later one
 * @param eligible the servers that may serve clients as the master, the preferred one first
 */
public record Facts(
    Optional<ServerSet> replicaSet,
    String lastMaster,
    boolean isCertain,
    OptionalLong latestEpoch,
    List<Server> fenced,
    List<String> unfenced,
    List<String> eligible,
    ForkLog forks,
    Optional<Succession> succession) {

  public Facts {
    fenced = List.copyOf(fenced);
    unfenced = withForgottenMembers(replicaSet, fenced, unfenced);
    eligible = List.copyOf(eligible);
  }

  /** A server that an operator has removed may hold writes until it has left the set. */
  private static List<String> withForgottenMembers(
      Optional<ServerSet> replicaSet, List<Server> fenced, List<String> unfenced) {
    Set<String> all = new LinkedHashSet<>(unfenced);
    replicaSet.ifPresent(set -> all.addAll(set.members()));
    fenced.forEach(server -> all.remove(server.address()));
    return List.copyOf(all);
  }

  public Optional<Server> fenced(String address) {
    return fenced.stream().filter(server -> server.address().equals(address)).findFirst();
  }

  public List<Server> fencedMembers() {
    return fenced.stream().filter(server -> isMember(server.address())).toList();
  }

  public List<String> unfencedMembers() {
    return unfenced.stream().filter(this::isMember).toList();
  }

  private boolean isMember(String address) {
    return replicaSet.filter(set -> set.contains(address)).isPresent();
  }

  Facts assumingCertain() {
    return new Facts(
        replicaSet, lastMaster, true, latestEpoch, fenced, unfenced, eligible, forks, succession);
  }

  /** The same if every other server answered with a new disk. */
  Facts assumingBlankRest() {
    List<Server> all = new ArrayList<>(fenced);
    unfenced.forEach(server -> all.add(Server.blank(server)));
    return new Facts(
        replicaSet,
        lastMaster,
        isCertain,
        latestEpoch,
        all,
        List.of(),
        eligible,
        forks,
        succession);
  }
}
