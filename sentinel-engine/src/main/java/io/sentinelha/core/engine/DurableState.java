package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.View;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a supervisor saves to disk and needs after a crash: its id, epochs and votes, the
 * masters' addresses, and the known replicas and peers.
 *
 * @param myId 40 characters, unique and permanent
 * @param currentEpoch never decreases
 * @param primaries in the order in which they were added
 * @param addresses the last resolved address of each host name in use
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

  /** A state without resolved host names. */
  public DurableState(String myId, Epoch currentEpoch, Identity identity, List<Primary> primaries) {
    this(myId, currentEpoch, identity, primaries, Map.of());
  }

  /**
   * How a supervisor announces itself and authenticates to its peers.
   *
   * @param announceIp the address put into hellos; empty for the local address of each link
   * @param announcePort the port put into hellos; 0 for the listening port
   * @param peerAuth without a password here, the supervisor's own {@code requirepass} is used
   * @param resolvesNames {@code resolve-hostnames}: whether host names are accepted
   * @param announcesNames {@code announce-hostnames}: whether host names are sent in place of
   *     addresses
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

    /** An identity without a zone. */
    public Identity(
        String announceIp,
        int announcePort,
        Credentials peerAuth,
        boolean resolvesNames,
        boolean announcesNames) {
      this(announceIp, announcePort, peerAuth, resolvesNames, announcesNames, "");
    }

    /** An identity that neither resolves nor announces host names. */
    public Identity(String announceIp, int announcePort, Credentials peerAuth) {
      this(announceIp, announcePort, peerAuth, false, false);
    }
  }

  /**
   * The saved state of one monitored master.
   *
   * @param address during a failover, the promoted replica as soon as its promotion is confirmed
   * @param configEpoch the version of {@code address}; the higher version wins
   * @param leaderEpoch the epoch of the last vote given for this master
   * @param replicas never contains {@code address}
   * @param peers the other supervisors known to monitor this master
   * @param pause present while automatic failover is paused
   * @param view of its lossless group, once this supervisor has learned of one
   * @param copies of the master and the replicas, as far as they are known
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
      List<Removal> removals,
      Optional<View> view,
      SavedRole role,
      Optional<LineChange> lineChange,
      StockMemory stock,
      Map<Endpoint, SavedCopy> copies) {
    public Primary {
      replicas = List.copyOf(replicas);
      peers = List.copyOf(peers);
      removals = List.copyOf(removals);
      copies = Collections.unmodifiableMap(new LinkedHashMap<>(copies));
    }

    /** A master of which only the nodes, the peers and the settings are known. */
    public Primary(
        String name,
        Endpoint address,
        Epoch configEpoch,
        Epoch leaderEpoch,
        PrimarySettings settings,
        List<Endpoint> replicas,
        List<Peer> peers) {
      this(
          name,
          address,
          configEpoch,
          leaderEpoch,
          settings,
          replicas,
          peers,
          Optional.empty(),
          List.of(),
          Optional.empty(),
          SavedRole.NONE,
          Optional.empty(),
          StockMemory.NONE,
          Map.of());
    }

    /** Whether any node or peer is known by a host name. */
    public boolean usesNames() {
      return HostName.isName(address.host())
          || lineChange.filter(line -> HostName.isName(line.named().host())).isPresent()
          || replicas.stream().anyMatch(replica -> HostName.isName(replica.host()))
          || peers.stream().anyMatch(peer -> HostName.isName(peer.address().host()));
    }
  }

  /** Another supervisor. */
  public record Peer(String runId, Endpoint address) {}

  /**
   * A pause of automatic failover.
   *
   * @param stamp of two pauses, the one with the higher stamp wins
   * @param until when it ends, in milliseconds since 1970
   */
  public record Pause(long stamp, long until, String reason) {}
}
