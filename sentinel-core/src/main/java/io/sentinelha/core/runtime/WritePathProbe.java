package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.ProxyHealth;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.health.ProxyFindings;
import io.sentinelha.core.status.health.StockLosslessFindings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what decides the fate of a client's write outside the engine: the proxies' reports, the
 * clients that bypass them, and how the servers start. No failover depends on it. Thread-safe.
 */
final class WritePathProbe {

  /** Longer than a proxy's registration lasts. */
  private static final long KEPT_MILLIS = 10_000;

  private static final int MAX_REPORTS = 100_000;
  private static final long MIN_CENSUS_MILLIS = 1_000;

  private record Sender(String master, String id) {}

  private record Received(ProxyHealth health, long at) {}

  private final Supplier<SupervisorView> view;
  private final LongSupplier clock;
  private final Map<Sender, Received> reports = new ConcurrentHashMap<>();
  private final Set<String> groupsWithProxy = ConcurrentHashMap.newKeySet();
  private final ServerStarts starts;
  private final WriterCensus writers;

  WritePathProbe(Supplier<SupervisorView> view, NodeQuery nodes, LongSupplier clock) {
    this.view = view;
    this.clock = clock;
    this.starts =
        new ServerStarts(
            nodes, node -> addresses(group -> group.stock().isPresent()).anyMatch(node::equals));
    this.writers = new WriterCensus(nodes, clock);
  }

  private Stream<Endpoint> addresses(Predicate<PrimaryView> groups) {
    return view.get().primaries().values().stream()
        .filter(groups)
        .flatMap(PrimaryView::nodes)
        .map(NodeView::address);
  }

  void onConnected(Endpoint node) {
    starts.onConnected(node);
  }

  void onInfo(Endpoint node, NodeInfo info) {
    starts.onInfo(node, info);
  }

  void onReport(String master, String id, ProxyHealth health) {
    groupsWithProxy.add(master);
    if (reports.size() < MAX_REPORTS) {
      reports.put(new Sender(master, id), new Received(health, clock.getAsLong()));
    }
  }

  /** The reports of the group's registered proxies, by id. */
  Map<String, ProxyHealth> proxies(PrimaryView group) {
    Map<String, ProxyHealth> byId = new HashMap<>();
    for (ProxyState.Registration proxy : group.proxies().registered()) {
      Received last = reports.get(new Sender(group.name(), proxy.status().id()));
      if (last != null) {
        byId.put(proxy.status().id(), last.health);
      }
    }
    return byId;
  }

  CompletableFuture<?> refresh(Collection<PrimaryView> groups, long maxAgeMillis) {
    return CompletableFuture.allOf(
        groups.stream()
            .filter(group -> group.stock().isPresent())
            .map(group ->
                writers.refresh(group, proxies(group), Math.max(MIN_CENSUS_MILLIS, maxAgeMillis)))
            .toArray(CompletableFuture<?>[]::new));
  }

  List<Finding> findings(PrimaryView group, Observations observed) {
    Map<String, ProxyHealth> proxies = proxies(group);
    RemedyCommands commands = new RemedyCommands(group.name(), group.settings().auth(), observed);
    List<Finding> found = new ArrayList<>(ProxyFindings.of(group, proxies, commands));
    found.addAll(
        new StockLosslessFindings(
                group,
                proxies,
                groupsWithProxy.contains(group.name()),
                node -> starts.of(node.address()),
                writers.directWriters(group))
            .all());
    return found;
  }

  /** Forgets the proxies, nodes and groups that are gone. */
  void expire() {
    reports.values().removeIf(report -> clock.getAsLong() - report.at > KEPT_MILLIS);
    starts.retain(addresses(any -> true).collect(Collectors.toSet()));
    groupsWithProxy.retainAll(view.get().primaries().keySet());
    writers.retain(view.get().primaries().keySet());
  }
}
