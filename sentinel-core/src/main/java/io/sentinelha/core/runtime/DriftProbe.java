package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.info.NodeFacts;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.DriftFindings;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads the settings and users of data nodes when a status is requested. It keeps only the
 * findings, because the replies hold secrets. Thread-safe.
 */
final class DriftProbe {

  private static final List<String> SETTINGS = List.of("CONFIG", "GET", "*");
  private static final List<String> USERS = List.of("ACL", "LIST");
  private static final long TIMEOUT_MILLIS = 1_500;

  /** A finding should end soon after its remedy. */
  private static final long RECHECK_MILLIS = 1_000;

  /** The replies are large, and share their connections with the pings. */
  private static final int MAX_GROUPS_AT_ONCE = 20;

  private record Result(
      List<Endpoint> compared, AcceptedDifferences accepted, List<Finding> findings) {}

  private record Reading(long at, CompletableFuture<?> done) {}

  private final Supplier<NodeProbe> nodes;
  private final LongSupplier clock;
  private final Map<String, Reading> readings = new HashMap<>();
  private final Map<String, Result> results = new ConcurrentHashMap<>();

  DriftProbe(Supplier<NodeProbe> nodes, LongSupplier clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /** Reads those of the groups whose last reading is too old, the oldest first. */
  synchronized CompletableFuture<?> refresh(
      SupervisorView view,
      Collection<PrimaryView> groups,
      long maxAgeMillis,
      Supplier<Observations> observed) {
    readings.keySet().retainAll(view.primaries().keySet());
    results.keySet().retainAll(view.primaries().keySet());
    long now = clock.getAsLong();
    List<PrimaryView> due =
        groups.stream()
            .filter(group -> isDue(group, now, maxAgeMillis))
            .sorted(Comparator.comparingLong(this::readAt))
            .limit(MAX_GROUPS_AT_ONCE)
            .toList();
    if (!due.isEmpty()) {
      Observations observations = observed.get();
      due.forEach(group -> readings.put(group.name(), new Reading(now, read(group, observations))));
    }
    return CompletableFuture.allOf(
        groups.stream()
            .flatMap(group -> Optional.ofNullable(readings.get(group.name())).stream())
            .map(Reading::done)
            .toArray(CompletableFuture<?>[]::new));
  }

  private boolean isDue(PrimaryView group, long now, long maxAgeMillis) {
    long oldest =
        now - (findings(group).isEmpty() ? maxAgeMillis : Math.min(maxAgeMillis, RECHECK_MILLIS));
    Reading last = readings.get(group.name());
    return last == null
        || (last.done().isDone() && (last.at() < oldest || current(group).isEmpty()));
  }

  private long readAt(PrimaryView group) {
    Reading last = readings.get(group.name());
    return last == null ? Long.MIN_VALUE : last.at();
  }

  private CompletableFuture<?> read(PrimaryView group, Observations observed) {
    List<Endpoint> compared = addresses(group);
    return compare(group, true, drift(group, observed)::findings)
        .thenAccept(
            findings ->
                results.put(
                    group.name(),
                    new Result(compared, group.settings().acceptedDifferences(), findings)));
  }

  /** The last findings, unless the running nodes or the accepted differences have changed since. */
  List<Finding> findings(PrimaryView group) {
    return current(group).map(Result::findings).orElse(List.of());
  }

  private Optional<Result> current(PrimaryView group) {
    return Optional.ofNullable(results.get(group.name()))
        .filter(result -> result.compared().equals(addresses(group)))
        .filter(result -> result.accepted().equals(group.settings().acceptedDifferences()));
  }

  CompletableFuture<List<Precheck.Item>> precheck(PrimaryView group, Observations observed) {
    return compare(group, false, drift(group, observed)::precheck);
  }

  private static DriftFindings drift(PrimaryView group, Observations observed) {
    return new DriftFindings(
        new RemedyCommands(group.name(), group.settings().auth(), observed),
        group.settings().enforcedGuard().isOn(),
        group.settings().acceptedDifferences());
  }

  private static List<Endpoint> addresses(PrimaryView group) {
    return comparable(group).stream().map(NodeView::address).toList();
  }

  /** The master and then its running replicas; empty while the master is down. */
  private static List<NodeView> comparable(PrimaryView group) {
    List<NodeView> running =
        group
            .nodes()
            .filter(node -> !node.isDown())
            .sorted(Comparator.comparing(node -> !node.address().equals(group.address())))
            .toList();
    return !running.isEmpty() && running.get(0).address().equals(group.address())
        ? running
        : List.of();
  }

  private <T> CompletableFuture<List<T>> compare(
      PrimaryView group,
      boolean withUsers,
      BiFunction<NodeReplies, List<NodeReplies>, List<T>> comparison) {
    List<CompletableFuture<NodeReplies>> asked =
        comparable(group).stream().map(node -> ask(node, withUsers)).toList();
    if (asked.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(
            done -> {
              List<NodeReplies> all = asked.stream().map(CompletableFuture::join).toList();
              return comparison.apply(all.get(0), all.subList(1, all.size()));
            });
  }

  private CompletableFuture<NodeReplies> ask(NodeView node, boolean withUsers) {
    return query(node, SETTINGS)
        .thenCombine(
            withUsers ? query(node, USERS) : CompletableFuture.completedFuture(List.<String>of()),
            (pairs, users) -> {
              Map<String, String> settings = new HashMap<>();
              for (int i = 0; i + 1 < pairs.size(); i += 2) {
                settings.put(pairs.get(i), pairs.get(i + 1));
              }
              // The last INFO may be older than the settings, and than a change of the priority.
              String priority = settings.getOrDefault("replica-priority", "" + node.priority());
              return new NodeReplies(
                  node.address(),
                  !priority.equals("0"),
                  new NodeSettings(settings, NodeFacts.of(node)),
                  users);
            });
  }

  private CompletableFuture<List<String>> query(NodeView node, List<String> command) {
    CompletableFuture<List<String>> reply = new CompletableFuture<>();
    nodes.get().send(node.address(), command, value -> reply.complete(value.orElse(List.of())));
    return reply.completeOnTimeout(List.of(), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }
}
