package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything a supervisor must find again after a crash: who it is, what it promised (epochs and
 * votes), where the primaries are, whom it knows. The shell saves it; what is not in here is
 * observed anew.
 *
 * @param myId 40 characters, unique among all supervisors, unchanged for the life of the supervisor
 * @param currentEpoch only ever raised
 * @param identity how this supervisor presents itself to peers
 * @param primaries in the order in which they were added
 * @param addresses where the host names led that stand in place of addresses, as far as they were
 *     found
 */
public record DurableState(
    String myId,
    Epoch currentEpoch,
    Identity identity,
    List<Primary> primaries,
    Map<String, String> addresses) {

  public DurableState {
    primaries = List.copyOf(primaries);
    addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
  }

  /** One in which no host name was looked up. */
  public DurableState(String myId, Epoch currentEpoch, Identity identity, List<Primary> primaries) {
    this(myId, currentEpoch, identity, primaries, Map.of());
  }

  /**
   * What a supervisor tells peers about itself.
   *
   * @param announceIp the address put into hellos; empty for the local address of each link
   * @param announcePort the port put into hellos; 0 for the listening port
   * @param peerAuth what links to peers log in with; without a password here, the supervisor's own
   *     {@code requirepass} is used by the shell
   * @param resolvesNames whether others may speak of a machine by its host name
   * @param announcesNames whether others are told the host names that are known, not addresses
   * @param zone where this supervisor runs; empty if it is not configured
   */
  public record Identity(
      String announceIp,
      int announcePort,
      Credentials peerAuth,
      boolean resolvesNames,
      boolean announcesNames,
      String zone) {

    public static final Identity DEFAULT = new Identity("", 0, Credentials.NONE);

    /** One without a zone. */
    public Identity(
        String announceIp,
        int announcePort,
        Credentials peerAuth,
        boolean resolvesNames,
        boolean announcesNames) {
      this(announceIp, announcePort, peerAuth, resolvesNames, announcesNames, "");
    }

    /** One that deals in addresses alone. */
    public Identity(String announceIp, int announcePort, Credentials peerAuth) {
      this(announceIp, announcePort, peerAuth, false, false);
    }
  }

  /**
   * One watched primary.
   *
   * @param address where the primary is now; during a failover, from the moment the promotion is
   *     confirmed, the promoted replica
   * @param configEpoch the version of {@code address}; the higher version wins
   * @param leaderEpoch the epoch of the last vote given for this primary
   * @param replicas every replica remembered, never {@code address} itself
   * @param peers every other supervisor known to watch this primary
   * @param pause while no failover begins by itself
   */
  public record Primary(
      String name,
      Endpoint address,
      Epoch configEpoch,
      Epoch leaderEpoch,
      PrimarySettings settings,
      List<Endpoint> replicas,
      List<Peer> peers,
      Optional<Pause> pause,
      List<Removal> removals) {

    public Primary {
      replicas = List.copyOf(replicas);
      peers = List.copyOf(peers);
      removals = List.copyOf(removals);
    }

    /** One from which nothing was removed. */
    public Primary(
        String name,
        Endpoint address,
        Epoch configEpoch,
        Epoch leaderEpoch,
        PrimarySettings settings,
        List<Endpoint> replicas,
        List<Peer> peers,
        Optional<Pause> pause) {
      this(name, address, configEpoch, leaderEpoch, settings, replicas, peers, pause, List.of());
    }

    /** One whose failovers are not paused. */
    public Primary(
        String name,
        Endpoint address,
        Epoch configEpoch,
        Epoch leaderEpoch,
        PrimarySettings settings,
        List<Endpoint> replicas,
        List<Peer> peers) {
      this(name, address, configEpoch, leaderEpoch, settings, replicas, peers, Optional.empty());
    }

    /** Whether a host name stands in place of any address. */
    public boolean usesNames() {
      return HostName.isName(address.host())
          || replicas.stream().anyMatch(replica -> HostName.isName(replica.host()))
          || peers.stream().anyMatch(peer -> HostName.isName(peer.address().host()));
    }
  }

  /**
   * Another supervisor.
   *
   * @param runId its id, as it says
   */
  public record Peer(String runId, Endpoint address) {}

  /**
   * An order that no failover begins by itself.
   *
   * @param stamp tells the later of two such orders
   * @param until when it ends, in milliseconds since 1970
   */
  public record Pause(long stamp, long until, String reason) {}
}
