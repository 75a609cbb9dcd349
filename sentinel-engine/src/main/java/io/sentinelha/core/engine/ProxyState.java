package io.sentinelha.core.engine;

import io.sentinelha.quorum.stock.AliasedRule;
import java.util.List;
import java.util.Optional;

/**
 * A master's proxies, and what the supervisor tells them.
 *
 * @param epoch the config epoch of the announced address; 0 while a new one is being saved
 * @param holdId identifies this supervisor's request to hold all clients; 0 if there is none
 * @param whyNotAllCountMembers names a proxy that may count a replica outside the replica set, and
 *     its reason. It matters only in a lossless group of Redis or Valkey
 * @param rule which replicas the proxies count; present only in such a group
 * @param target present while the proxies should subscribe on a replica ahead of a switchover
 * @param holdsOnlyPublishers whether the other clients may go to the announced master
 * @param announced the proxy that applications get in place of the master; only in such a group
 */
public record ProxyState(
    List<Registration> registered,
    long epoch,
    long holdId,
    Optional<String> whyNotAllCountMembers,
    Optional<AliasedRule> rule,
    Optional<Target> target,
    boolean holdsOnlyPublishers,
    Optional<Endpoint> announced) {
  public static final ProxyState NONE =
      new ProxyState(
          List.of(),
          0,
          0,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty());

  /** How long a proxy obeys a hold that is not renewed, because the leader may have died. */
  public static final long LEASE_MILLIS = 2_000;

  /**
   * What a proxy says about itself.
   *
   * @param address its listener, for display
   * @param zone empty if it has none
   * @param holdId the hold under which it has nothing in flight; otherwise 0
   * @param epoch the config epoch of the master that its sessions are on
   */
  public record Status(
      String id, String address, String zone, long clients, long holdId, long epoch) {}

  /**
   * A proxy that confirms writes offers to serve the applications that ask the supervisors.
   *
   * @param startedAt by the proxy's wall clock, so all supervisors have the same value
   */
  public record Offer(Endpoint address, long startedAt) {}

  /** The replica that the switchover of this epoch is expected to promote. */
  public record Target(long epoch, Endpoint address) {}

  /** A proxy's latest status, and when it arrived. */
  public record Registration(Status status, long reportedAt) {}
}
