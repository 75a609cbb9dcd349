package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.health.StockLosslessFindings.Start;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Notes whether the servers of lossless groups start with a role. A process's first INFO shows
 * that, unless another supervisor has already sent it a REPLICAOF. Thread-safe.
 */
final class ServerStarts {

  private static final List<String> CALLS = List.of("INFO", "commandstats");
  private static final Pattern ROLE_CHANGE =
      Pattern.compile("cmdstat_(slaveof|replicaof):calls=[1-9]");

  private record Run(String id, CompletableFuture<Start> start) {}

  private final NodeQuery nodes;
  private final Predicate<Endpoint> isLossless;
  private final Map<Endpoint, Run> runs = new ConcurrentHashMap<>();

  ServerStarts(NodeQuery nodes, Predicate<Endpoint> isLossless) {
    this.nodes = nodes;
    this.isLossless = isLossless;
  }

  /** Call it before the engine gets the reply, and can change the role. */
  void onInfo(Endpoint node, NodeInfo info) {
    Run last = runs.get(node);
    info.runId()
        .filter(id -> info.role().isPresent() && (last == null || !last.id.equals(id)))
        .ifPresent(id -> runs.put(node, new Run(id, judge(node, info, last != null))));
  }

  /** A server's first start has a role, through which the supervisors find it. */
  private CompletableFuture<Start> judge(Endpoint node, NodeInfo first, boolean isRestart) {
    boolean hasRole = first.primary().map(Endpoint::isReachable).orElse(true);
    if ((hasRole && !isRestart) || !isLossless.test(node)) {
      return CompletableFuture.completedFuture(Start.UNKNOWN);
    }
    return nodes
        .ask(node, CALLS)
        .thenApply(
            reply ->
                reply
                    .filter(lines -> !ROLE_CHANGE.matcher(String.join("", lines)).find())
                    .map(untouched -> hasRole ? Start.WITH_ROLE : Start.WITHOUT_ROLE)
                    .orElse(Start.UNKNOWN));
  }

  Start of(Endpoint node) {
    Run run = runs.get(node);
    return run == null ? Start.UNKNOWN : run.start.getNow(Start.UNKNOWN);
  }

  void retain(Set<Endpoint> known) {
    runs.keySet().retainAll(known);
  }
}
