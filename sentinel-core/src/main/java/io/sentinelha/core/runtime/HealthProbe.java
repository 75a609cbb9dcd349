package io.sentinelha.core.runtime;

import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts.Voting;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Queries what the health verdict needs beyond the engine's view: whether peers can vote at this
 * moment, and a node's own min-replicas-to-write and databases. No query changes anything.
 * Thread-safe.
 */
final class HealthProbe {

  private static final long TIMEOUT_MILLIS = 250;
  private static final int MAX_REMEMBERED = 10_000;
  private static final long FORGET_MILLIS = 60_000;

  private static final long DATABASES_MILLIS = 2_000;
  private static final List<String> DATABASES = List.of("CONFIG", "GET", "databases");
  private static final List<String> VOTES = List.of("INFO", "server");
  private static final List<String> MIN_REPLICAS =
      List.of("CONFIG", "GET", "min-replicas-to-write");

  private static final List<List<String>> FAILOVER_COMMANDS =
      Stream.of(NodePermission.SLAVEOF, NodePermission.CLIENT_KILL, NodePermission.CLIENT_PAUSE)
          .flatMap(permission -> permission.probe().stream())
          .toList();

  private record Query(Endpoint to, List<String> command) {}

  private record Reply(long at, Optional<List<String>> value) {}

  private final Supplier<NodeProbe> nodes;
  private final LongSupplier clock;
  private final Map<Query, CompletableFuture<Reply>> replies = new ConcurrentHashMap<>();
  private final Map<Endpoint, Integer> minReplicas = new ConcurrentHashMap<>();
  private final Map<Endpoint, Integer> databases = new ConcurrentHashMap<>();

  HealthProbe(Supplier<NodeProbe> nodes, LongSupplier clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /**
   * Asks the peers whether they can vote; the engine asks them only every ten seconds.
   *
   * @return a function that adds their answers to a view
   */
  CompletableFuture<UnaryOperator<SupervisorView>> voters(SupervisorView view, long maxAgeMillis) {
    return ask(
            view.primaries().values().stream()
                .flatMap(master -> master.peers().stream())
                .filter(peer -> !peer.isDown())
                .map(PeerView::address),
            VOTES,
            maxAgeMillis,
            reply -> Optional.of(String.join("\n", reply)))
        .thenApply(infos -> current -> withVoters(current, infos));
  }

  private static SupervisorView withVoters(SupervisorView view, Map<Endpoint, String> infos) {
    Map<Endpoint, Boolean> abstains = new HashMap<>();
    Set<Endpoint> inTilt = new HashSet<>();
    infos.forEach((peer, info) -> {
      Voting voting = NodeInfo.parse(info).voting();
      abstains.put(peer, voting.abstains());
      if (voting.isInTilt()) {
        inTilt.add(peer);
      }
    });
    return view.withAbstentions(abstains).withPeersInTilt(inTilt);
  }

  /** Reads the setting where it is on, and the supervisors do not enforce a value. */
  CompletableFuture<?> readMinReplicas(Collection<PrimaryView> masters, long maxAgeMillis) {
    if (minReplicas.size() > MAX_REMEMBERED) {
      minReplicas.clear(); // Masters can move to ever new addresses.
    }
    return ask(
            masters.stream()
                .filter(master -> !master.settings().enforcedGuard().isOn())
                .flatMap(PrimaryView::nodes)
                .filter(node -> !node.isDown() && node.info().replicas().good() >= 0)
                .map(NodeView::address),
            MIN_REPLICAS,
            maxAgeMillis,
            HealthProbe::number)
        .thenAccept(minReplicas::putAll);
  }

  /** The least of the values last read from the running nodes. It waits for no reply. */
  @SuppressWarnings("FutureReturnValueIgnored") // A later call returns the result.
  OptionalLong databases(PrimaryView master) {
    if (databases.size() > MAX_REMEMBERED) {
      databases.clear();
    }
    List<Endpoint> running =
        master.nodes().filter(node -> !node.isDown()).map(NodeView::address).toList();
    ask(running.stream(), DATABASES, DATABASES_MILLIS, HealthProbe::number)
        .thenAccept(databases::putAll);
    return running.stream()
        .flatMap(node -> Stream.ofNullable(databases.get(node)))
        .mapToLong(count -> count)
        .min();
  }

  private static Optional<Integer> number(List<String> setting) {
    return setting.stream()
        .skip(1)
        .filter(n -> n.matches("\\d{1,9}"))
        .map(Integer::valueOf)
        .findFirst();
  }

  /**
   * Resolves the name of each master that a replica is not connected to. The supervisor's own link
   * may be older than a failure of DNS.
   */
  CompletableFuture<?> resolveMasters(Collection<PrimaryView> masters) {
    return CompletableFuture.allOf(
        masters.stream()
            .filter(
                m -> m.replicas().stream().anyMatch(r -> !r.isDown() && !r.info().status().isUp()))
            .map(
                master -> nodes.get().links().lookUp(master.address().host()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** The values last read. */
  Map<Endpoint, Integer> minReplicas() {
    return Map.copyOf(minReplicas);
  }

  /** Tries a missing permission again, so that the links forget the error once it is granted. */
  CompletableFuture<?> recheck(Map<Endpoint, String> refusals, long maxAgeMillis) {
    List<Endpoint> denying =
        refusals.entrySet().stream()
            .filter(refusal -> refusal.getValue().contains("NOPERM"))
            .map(Map.Entry::getKey)
            .toList();
    return CompletableFuture.allOf(
        FAILOVER_COMMANDS.stream()
            .map(command -> ask(denying.stream(), command, maxAgeMillis, Optional::of))
            .toArray(CompletableFuture<?>[]::new));
  }

  <T> CompletableFuture<Map<Endpoint, T>> ask(
      Stream<Endpoint> targets,
      List<String> command,
      long maxAgeMillis,
      Function<List<String>, Optional<T>> parser) {
    replies.values().removeIf(reply -> isOlder(reply, FORGET_MILLIS));
    Map<Endpoint, CompletableFuture<Reply>> asked = new HashMap<>();
    targets.distinct().forEach(to -> asked.put(to, reply(new Query(to, command), maxAgeMillis)));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> {
          Map<Endpoint, T> values = new HashMap<>();
          asked.forEach((to, reply) ->
              reply.join().value().flatMap(parser).ifPresent(v -> values.put(to, v)));
          return values;
        });
  }

  private CompletableFuture<Reply> reply(Query query, long maxAgeMillis) {
    return replies.compute(
        query, (any, last) -> last != null && !isOlder(last, maxAgeMillis) ? last : send(query));
  }

  private CompletableFuture<Reply> send(Query query) {
    CompletableFuture<Optional<List<String>>> reply = new CompletableFuture<>();
    nodes.get().send(query.to(), query.command(), reply::complete);
    return reply
        .completeOnTimeout(Optional.empty(), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(value -> new Reply(clock.getAsLong(), value));
  }

  private boolean isOlder(CompletableFuture<Reply> reply, long millis) {
    return reply.isDone() && clock.getAsLong() - reply.join().at() > millis;
  }
}
