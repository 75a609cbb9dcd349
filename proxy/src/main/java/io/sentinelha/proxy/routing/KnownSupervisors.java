package io.sentinelha.proxy.routing;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The supervisors of one master: the configured ones, and those that a supervisor lists. A list
 * expires with its connection.
 *
 * <p>A supervisor that was reset or has lost its state lists too few. So the group grows on one
 * supervisor's word, but shrinks only if enough of them answer.
 */
public final class KnownSupervisors {

  private record Listing(String id, Set<HostPort> peers) {}

  private final Set<HostPort> configured;
  private final Map<HostPort, Listing> listings = new HashMap<>();
  private final Set<HostPort> addresses;
  private int size;

  public KnownSupervisors(Collection<HostPort> configured) {
    this.configured = Set.copyOf(configured);
    this.addresses = new HashSet<>(configured);
  }

  /**
   * @param id the supervisor's identity, because one can be known under two addresses
   */
  public void onListed(HostPort from, String id, Set<HostPort> peers) {
    listings.put(from, new Listing(id, Set.copyOf(peers)));
    int answering = answeringAmong(listings.keySet());
    // Half of the group has a member in every majority, so the rest cannot decide anything alone.
    boolean hasHalf = 2 * answering >= size;
    int anchors = answeringAmong(configured);
    if (2 * anchors > size) {
      // The operator named these, so they outweigh supervisors that were split off as a new group.
      addresses.retainAll(configured);
      configured.stream()
          .flatMap(at -> Stream.ofNullable(listings.get(at)))
          .forEach(listing -> addresses.addAll(listing.peers));
      listings.keySet().retainAll(addresses);
    } else if (hasHalf || anchors > 0) {
      // Those that answer may be the only way back to the group.
      addresses.removeIf(at -> !configured.contains(at) && !listings.containsKey(at));
    }
    listings.values().forEach(listing -> addresses.addAll(listing.peers));
    int listed = listings.values().stream().mapToInt(l -> l.peers.size() + 1).max().orElse(0);
    size = Math.max(listed, hasHalf ? answeringAmong(listings.keySet()) : size);
  }

  /** A lost connection alone removes no address: this proxy may be the one that is partitioned. */
  public void onLost(HostPort supervisor) {
    listings.remove(supervisor);
  }

  private int answeringAmong(Set<HostPort> some) {
    return (int)
        listings.entrySet().stream()
            .filter(entry -> some.contains(entry.getKey()))
            .map(entry -> entry.getValue().id)
            .distinct()
            .count();
  }

  /** Where the proxy connects and logs in. */
  public Set<HostPort> addresses() {
    return Set.copyOf(addresses);
  }

  /** The number of which a majority is needed; 0 until a supervisor has listed its peers. */
  public int size() {
    return size;
  }
}
