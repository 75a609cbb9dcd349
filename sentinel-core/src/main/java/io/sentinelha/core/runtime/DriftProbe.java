package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.DriftFindings;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.RefusedReadings;
import io.sentinelha.core.status.nodeconfig.RefusedReadings.Refusal;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings and users of data nodes when a status is requested. It keeps only the
 * findings, because the replies hold secrets. Thread-safe.
 */
final class DriftProbe {

  private static final List<String> SETTINGS = List.of("CONFIG", "GET", "*");
  private static final List<String> USERS = List.of("ACL", "LIST");

  /** A finding should end soon after its remedy. */
  private static final long RECHECK_MILLIS = 1_000;

  /** The replies are large, and share their connections with the pings. */
  private static final int MAX_GROUPS_AT_ONCE = 20;

  /** Extends every age for each group of a large request, which limits the rate of readings. */
  private static final long MILLIS_PER_GROUP = 50;

  /** Sends a command to a node. The future completes in any case, if need be without a reply. */
  @FunctionalInterface
  interface Nodes {
    CompletableFuture<Answer<List<String>>> ask(NodeView node, List<String> command);
  }

  /**
   * @param silent the nodes that did not answer
   * @param answered the queries that the group's nodes have answered in this or an earlier reading
   * @param refused present if nodes refuse the queries, and the operator has not accepted that
   */
  private record Result(
      long at,
      List<Endpoint> compared,
      Set<Endpoint> silent,
      Set<Query> answered,
      Optional<Finding> refused,
      AcceptedDifferences accepted,
      List<Finding> findings) {}

  private record Query(Endpoint node, String command) {}

  /** How a group's last reading ended, the most urgent first. */
  private enum Outcome {
    INCOMPLETE,
    FINDINGS,
    CLEAN
  }

  private record Reading(
      PrimaryView group, Observations observed, CompletableFuture<Boolean> done) {}

  private final Nodes nodes;
  private final LongSupplier clock;
  private final Map<String, Reading> unfinished = new HashMap<>();
  private final Deque<String> queued = new ArrayDeque<>();
  private final Map<String, Result> results = new ConcurrentHashMap<>();

  DriftProbe(Nodes nodes, LongSupplier clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /** The age that a request for so many groups accepts in place of this one. */
  static long scaled(long ageMillis, int groups) {
    return ageMillis + Math.max(0, groups - MAX_GROUPS_AT_ONCE) * MILLIS_PER_GROUP;
  }

  /** Reads all of the groups whose last reading is too old, a few at a time. */
  synchronized CompletableFuture<?> refresh(
      SupervisorView view,
      Collection<PrimaryView> groups,
      long maxAgeMillis,
      Supplier<Observations> observed) {
    results.keySet().retainAll(view.primaries().keySet());
    List<PrimaryView> due = due(groups, maxAgeMillis);
    if (!due.isEmpty()) {
      Observations observations = observed.get();
      for (PrimaryView group : due) {
        unfinished.put(group.name(), new Reading(group, observations, new CompletableFuture<>()));
        queued.add(group.name());
      }
    }
    if (groups.size() == 1) { // It does not wait for a sweep over all groups.
      groups.stream().map(PrimaryView::name).filter(queued::remove).forEach(queued::addFirst);
    }
    CompletableFuture<?> done =
        CompletableFuture.allOf(
            groups.stream()
                .flatMap(group -> Optional.ofNullable(unfinished.get(group.name())).stream())
                .map(Reading::done)
                .toArray(CompletableFuture<?>[]::new));
    startQueued();
    return done;
  }

  /**
   * The rate is limited for each outcome apart, so that many groups do not delay the retry of one.
   */
  private List<PrimaryView> due(Collection<PrimaryView> groups, long maxAgeMillis) {
    Map<Outcome, List<PrimaryView>> byOutcome =
        new TreeMap<>(groups.stream().collect(Collectors.groupingBy(this::outcome)));
    List<PrimaryView> due = new ArrayList<>();
    byOutcome.forEach((outcome, alike) -> {
      long age = outcome == Outcome.CLEAN ? maxAgeMillis : Math.min(maxAgeMillis, RECHECK_MILLIS);
      alike.stream()
          .filter(group -> !unfinished.containsKey(group.name()))
          .filter(group -> !wasRead(group, scaled(age, alike.size())))
          .forEach(due::add);
    });
    return due;
  }

  private Outcome outcome(PrimaryView group) {
    return current(group)
        .filter(result -> result.silent().isEmpty())
        .map(result -> result.findings().isEmpty() ? Outcome.CLEAN : Outcome.FINDINGS)
        .orElse(Outcome.INCOMPLETE);
  }

  /** Whether the group's present nodes were asked within this time. */
  boolean wasRead(PrimaryView group, long millis) {
    return current(group).filter(result -> clock.getAsLong() - result.at() <= millis).isPresent();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // finish handles a failure.
  private void startQueued() {
    while (!queued.isEmpty() && unfinished.size() - queued.size() < MAX_GROUPS_AT_ONCE) {
      Reading reading = Objects.requireNonNull(unfinished.get(queued.remove()));
      read(reading.group(), reading.observed())
          .whenCompleteAsync((any, failure) -> finish(reading, failure));
    }
  }

  private void finish(Reading reading, @Nullable Throwable failure) {
    synchronized (this) {
      unfinished.remove(reading.group().name());
      startQueued();
    }
    if (failure == null) {
      reading.done().complete(true);
    } else {
      reading.done().completeExceptionally(failure);
    }
  }

  private CompletableFuture<?> read(PrimaryView group, Observations observed) {
    long at = clock.getAsLong();
    Set<Endpoint> silent = ConcurrentHashMap.newKeySet();
    Set<Refusal> refusals = ConcurrentHashMap.newKeySet();
    Set<Query> answered = answeredBefore(group);
    Consumer<Refusal> onFailure =
        failure -> {
          if (failure.isLasting()) {
            refusals.add(failure);
          } else {
            silent.add(failure.node());
          }
        };
    DriftFindings drift = drift(group, observed);
    return compare(group, true, answered::add, onFailure, drift::findings)
        .thenAccept(findings ->
            results.put(
                group.name(),
                new Result(
                    at,
                    addresses(group),
                    silent,
                    answered,
                    new RefusedReadings(drift.commands(), drift.accepted())
                        .of(
                            refusals,
                            one -> answered.contains(new Query(one.node(), one.command()))),
                    group.settings().acceptedDifferences(),
                    findings)));
  }

  private Set<Query> answeredBefore(PrimaryView group) {
    Set<Query> answered = ConcurrentHashMap.newKeySet();
    Optional.ofNullable(results.get(group.name()))
        .map(Result::answered)
        .ifPresent(answered::addAll);
    answered.removeIf(
        query -> group.nodes().map(NodeView::address).noneMatch(query.node()::equals));
    return answered;
  }

  /** The last findings, unless the running nodes or the accepted differences have changed since. */
  List<Finding> findings(PrimaryView group) {
    return current(group).map(Result::findings).orElse(List.of());
  }

  /** Why the group may not count as healthy: it has no complete reading of this age. */
  Optional<Finding> notCompared(PrimaryView group, long millis) {
    String silent =
        current(group).stream()
            .flatMap(result -> result.silent().stream())
            .map(Endpoint::toString)
            .sorted()
            .collect(Collectors.joining(", "));
    Optional<Finding> refused = current(group).flatMap(Result::refused);
    if (refused.isPresent()
        || comparable(group).isEmpty()
        || (silent.isEmpty() && wasRead(group, millis))) {
      return refused;
    }
    return Optional.of(
        FindingCode.NOT_COMPARED.note(
            "the nodes' settings and users were not compared"
                + (silent.isEmpty() ? " yet" : ": no reply from " + silent),
            "ask again in a few seconds; if this lasts, check the load of the nodes and the supervisors"));
  }

  private Optional<Result> current(PrimaryView group) {
    return Optional.ofNullable(results.get(group.name()))
        .filter(result -> result.compared().equals(addresses(group)))
        .filter(result -> result.accepted().equals(group.settings().acceptedDifferences()));
  }

  CompletableFuture<List<Precheck.Item>> precheck(PrimaryView group, Observations observed) {
    return compare(group, false, answer -> {}, failure -> {}, drift(group, observed)::precheck);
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
      Consumer<Query> onAnswer,
      Consumer<Refusal> onFailure,
      BiFunction<NodeReplies, List<NodeReplies>, List<T>> comparison) {
    List<CompletableFuture<NodeReplies>> asked =
        comparable(group).stream().map(node -> ask(node, withUsers, onAnswer, onFailure)).toList();
    if (asked.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(done -> {
          List<NodeReplies> all = asked.stream().map(CompletableFuture::join).toList();
          return comparison.apply(all.get(0), all.subList(1, all.size()));
        });
  }

  private CompletableFuture<NodeReplies> ask(
      NodeView node, boolean withUsers, Consumer<Query> onAnswer, Consumer<Refusal> onFailure) {
    boolean hasUsers = node.info().server().version().map(ServerVersion::hasUsers).orElse(true);
    return query(node, SETTINGS, onAnswer, onFailure)
        .thenCombine(
            withUsers && hasUsers
                ? query(node, USERS, onAnswer, onFailure)
                : CompletableFuture.completedFuture(List.<String>of()),
            (pairs, users) -> {
              Map<String, String> settings = new HashMap<>();
              for (int i = 0; i + 1 < pairs.size(); i += 2) {
                settings.put(pairs.get(i), pairs.get(i + 1));
              }
              // The last INFO may be older than the settings, and than a change of the priority.
              String priority =
                  settings.getOrDefault("replica-priority", "" + node.info().priority());
              return new NodeReplies(
                  node.address(),
                  !priority.equals("0"),
                  new NodeSettings(settings, node.info()),
                  users);
            });
  }

  private CompletableFuture<List<String>> query(
      NodeView node, List<String> command, Consumer<Query> onAnswer, Consumer<Refusal> onFailure) {
    return nodes
        .ask(node, command)
        .thenApply(answer -> {
          if (answer.value().isEmpty()) {
            onFailure.accept(
                new Refusal(node.address(), command.get(0), answer.error().orElse("")));
          } else {
            onAnswer.accept(new Query(node.address(), command.get(0)));
          }
          return answer.value().orElse(List.of());
        });
  }
}
