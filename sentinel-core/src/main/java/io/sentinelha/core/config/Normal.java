package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Identity;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TextRule;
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
final class Normal {

  private Normal() {}

  static DurableState of(DurableState state) {
    List<Primary> primaries =
        state.primaries().stream().map(primary -> of(primary, state.myId())).toList();
    Epoch reached = state.currentEpoch();
    for (Primary primary : primaries) {
      reached = reached.max(primary.configEpoch()).max(primary.leaderEpoch());
    }
    boolean usesNames = primaries.stream().anyMatch(Primary::usesNames);
    return new DurableState(
        state.myId(), reached, of(state.identity(), usesNames), primaries, state.addresses());
  }

  /** Using a host name implies {@code resolve-hostnames yes}, as it does when reading. */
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

  private static Primary of(Primary primary, String myId) {
    Endpoint address = of(primary.address()).orElse(primary.address());
    Set<Endpoint> replicas = new LinkedHashSet<>();
    primary.replicas().forEach(replica -> of(replica).ifPresent(replicas::add));
    replicas.remove(address);
    return new Primary(
        primary.name(),
        address,
        primary.configEpoch(),
        primary.leaderEpoch(),
        of(primary.settings()),
        List.copyOf(replicas),
        peers(primary.peers(), myId),
        primary.pause(),
        primary.removals());
  }

  private static List<Peer> peers(List<Peer> peers, String myId) {
    Map<String, Peer> byId = new LinkedHashMap<>();
    for (Peer peer : peers) {
      if (TextRule.isId(peer.runId())) {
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
        .withDownAfterMillis(readable(settings.downAfterMillis()))
        .withFailoverTimeoutMillis(readable(settings.failoverTimeoutMillis()))
        .withRebootDownAfterMillis(readable(settings.rebootDownAfterMillis()))
        .withRefusedDownAfterMillis(readable(settings.refusedDownAfterMillis()))
        .withPriorityMaxLagMillis(readable(settings.priorityMaxLagMillis()))
        .withFailoverCooldownMillis(readable(settings.failoverCooldownMillis()))
        .withRenamedCommands(renamed);
  }

  private static long readable(long millis) {
    return Math.min(millis, Integer.MAX_VALUE);
  }
}
