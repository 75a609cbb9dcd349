package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Identity;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.Epoch;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Normalizes a state to the form that reading it back produces, so that the two can be compared.
 *
 * <p>Discovered replicas and peers that cannot be written as valid lines are dropped. They would
 * block every save, including votes, and they will be discovered again.
 */
final class StateNormalizer {

  private StateNormalizer() {}

  static DurableState of(DurableState state) {
    List<Primary> masters =
        state.primaries().stream().map(master -> of(master, state.myId())).toList();
    return withImplied(
        state.myId(), state.currentEpoch(), state.identity(), masters, state.addresses());
  }

  /** Raises the current epoch to the highest epoch of any master, and normalizes the identity. */
  static DurableState withImplied(
      String id,
      Epoch current,
      Identity identity,
      List<Primary> masters,
      Map<String, String> addresses) {
    Epoch reached = current;
    for (Primary master : masters) {
      reached = reached.max(master.configEpoch()).max(master.leaderEpoch());
    }
    boolean usesNames = masters.stream().anyMatch(Primary::usesNames);
    return new DurableState(id, reached, of(identity, usesNames), masters, addresses);
  }

  /** Using a host name implies {@code resolve-hostnames yes}. */
  private static Identity of(Identity identity, boolean usesNames) {
    String ip = IpLiteral.canonical(identity.announceIp()).orElse(identity.announceIp());
    return new Identity(
        ip,
        identity.announcePort(),
        identity.peerAuth(),
        identity.resolvesNames() || usesNames || HostName.isName(ip),
        identity.announcesNames(),
        identity.zone());
  }

  private static Primary of(Primary master, String myId) {
    Endpoint address = of(master.address()).orElse(master.address());
    Set<Endpoint> replicas = new LinkedHashSet<>();
    master.replicas().forEach(replica -> of(replica).ifPresent(replicas::add));
    replicas.remove(address);
    Map<Endpoint, SavedCopy> copies = new LinkedHashMap<>();
    master.copies().forEach((node, copy) -> of(node).ifPresent(at -> copies.put(at, copy)));
    return new Primary(
        master.name(),
        address,
        master.configEpoch(),
        master.leaderEpoch(),
        of(master.settings()),
        List.copyOf(replicas),
        peers(master.peers(), myId),
        master.pause(),
        master.removals(),
        master.view(),
        master.role(),
        master.lineChange(),
        master.stock(),
        copies);
  }

  private static List<Peer> peers(List<Peer> peers, String myId) {
    Map<String, Peer> byId = new LinkedHashMap<>();
    for (Peer peer : peers) {
      if (TextValidator.isId(peer.runId())) {
        of(peer.address()).ifPresent(at -> byId.put(peer.runId(), new Peer(peer.runId(), at)));
      }
    }
    byId.remove(myId);
    return List.copyOf(byId.values());
  }

  private static Optional<Endpoint> of(Endpoint endpoint) {
    return HostName.canonical(endpoint.host()).map(host -> new Endpoint(host, endpoint.port()));
  }

  /** Caps durations at the largest value that Redis reads (24 days). */
  private static PrimarySettings of(PrimarySettings settings) {
    Map<String, String> renamed = new LinkedHashMap<>();
    settings
        .renamedCommands()
        .forEach((old, now) -> renamed.put(old.toUpperCase(Locale.ROOT), now));
    return settings
        .withDownAfterMillis(capMillis(settings.downAfterMillis()))
        .withFailoverTimeoutMillis(capMillis(settings.failoverTimeoutMillis()))
        .withRebootDownAfterMillis(capMillis(settings.rebootDownAfterMillis()))
        .withRefusedDownAfterMillis(capMillis(settings.refusedDownAfterMillis()))
        .withPriorityMaxLagMillis(capMillis(settings.priorityMaxLagMillis()))
        .withFailoverCooldownMillis(capMillis(settings.failoverCooldownMillis()))
        .withRenamedCommands(renamed);
  }

  private static long capMillis(long millis) {
    return Math.min(millis, Integer.MAX_VALUE);
  }
}
