package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.ProxyHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Finds the clients that write to a master without a proxy. Thread-safe. */
final class WriterCensus {

  /** CLIENT LIST holds up the master for some microseconds per client. */
  private static final int MAX_CLIENTS = 5_000;

  /** A younger connection may be missing from its proxy's last report. */
  private static final long MIN_AGE_SECONDS = 4;

  private static final long MAX_IDLE_SECONDS = 60;
  private static final Set<String> MAY_WRITE = Set.of("exec", "eval", "evalsha", "fcall");

  private record Count(Endpoint master, List<String> hosts) {}

  private record Reading(long at, Endpoint master, CompletableFuture<?> done) {}

  private final NodeQuery nodes;
  private final LongSupplier clock;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Map<String, Count> counts = new ConcurrentHashMap<>();

  WriterCensus(NodeQuery nodes, LongSupplier clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  synchronized CompletableFuture<?> refresh(
      PrimaryView group, Map<String, ProxyHealth> proxies, long maxAgeMillis) {
    long now = clock.getAsLong();
    Reading last = readings.get(group.name());
    if (last == null
        || (last.done.isDone()
            && (now - last.at > maxAgeMillis || !last.master.equals(group.address())))) {
      last =
          new Reading(
              now,
              group.address(),
              read(group)
                  .thenAccept(writers ->
                      writers
                          .flatMap(all -> direct(all, group.proxies(), proxies))
                          .ifPresentOrElse(
                              hosts -> counts.put(group.name(), new Count(group.address(), hosts)),
                              () -> counts.remove(group.name()))));
      readings.put(group.name(), last);
    }
    return last.done;
  }

  private CompletableFuture<Optional<Map<String, Long>>> read(PrimaryView group) {
    if (group.node().isDown() || group.node().info().clients().connected() > MAX_CLIENTS) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return nodes
        .ask(group.address(), StrandedClients.WRITE_COMMANDS)
        .thenCombineAsync(
            nodes.ask(group.address(), StrandedClients.CLIENTS),
            (commands, clients) ->
                commands.flatMap(writes -> clients.map(list -> byHost(Set.copyOf(writes), list))));
  }

  /** A host that has connections but no writer gets 0. */
  private static Map<String, Long> byHost(Set<String> writes, List<String> clients) {
    return String.join("", clients)
        .lines()
        .map(ListedClient::parse)
        .collect(
            Collectors.groupingBy(
                ListedClient::host,
                Collectors.filtering(
                    client ->
                        client.isApplication()
                            && client.ageSeconds() >= MIN_AGE_SECONDS
                            && client.idleSeconds() <= MAX_IDLE_SECONDS
                            && (writes.contains(client.lastCommand())
                                || MAY_WRITE.contains(client.lastCommand())),
                    Collectors.counting())));
  }

  /**
   * A proxy has at most one connection for each client, so further writers on its host bypass it.
   * If the master lists no connection from a proxy's host, the network translates addresses.
   */
  private static Optional<List<String>> direct(
      Map<String, Long> writers, ProxyState registered, Map<String, ProxyHealth> proxies) {
    Map<String, Long> others = new HashMap<>(writers);
    for (ProxyState.Registration proxy : registered.registered()) {
      String host =
          Optional.ofNullable(proxies.get(proxy.status().id()))
              .map(ProxyHealth::host)
              .flatMap(IpLiteral::canonical)
              .orElse("");
      if (!others.containsKey(host)) {
        return Optional.empty();
      }
      others.merge(host, -proxy.status().clients(), Long::sum);
    }
    others.values().removeIf(count -> count <= 0);
    return Optional.of(others.keySet().stream().sorted().toList());
  }

  /** The hosts with clients that write past the proxies; empty if that is not known. */
  Optional<List<String>> directWriters(PrimaryView group) {
    return Optional.ofNullable(counts.get(group.name()))
        .filter(count -> count.master.equals(group.address()))
        .map(Count::hosts);
  }

  void retain(Set<String> names) {
    readings.keySet().retainAll(names);
    counts.keySet().retainAll(names);
  }
}
