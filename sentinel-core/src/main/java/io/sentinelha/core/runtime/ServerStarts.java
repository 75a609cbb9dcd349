package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.health.StockLosslessFindings.Start;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Notes whether the servers of lossless groups start with a role. A process's first INFO shows
 * that, unless another supervisor has already sent it a REPLICAOF. Thread-safe.
 */
final class ServerStarts {

  private static final List<String> ROLE_AND_CALLS = List.of("INFO", "all");

  private record Run(String id, boolean isRestart, Start start) {}

  private final NodeQuery nodes;
  private final Predicate<Endpoint> isLossless;
  private final Map<Endpoint, Run> runs = new ConcurrentHashMap<>();

  ServerStarts(NodeQuery nodes, Predicate<Endpoint> isLossless) {
    this.nodes = nodes;
    this.isLossless = isLossless;
  }

  /** Call it before the engine learns of the connection, and can change the role. */
  void onConnected(Endpoint node) {
    if (isLossless.test(node)) {
      var _ =
          nodes
              .ask(node, ROLE_AND_CALLS)
              .thenAccept(reply ->
                  reply.ifPresent(lines -> judge(node, NodeInfo.parse(String.join("", lines)))));
    }
  }

  /** Knowing the processes of every group lets it notice the first restart after a conversion. */
  void onInfo(Endpoint node, NodeInfo info) {
    if (info.replication().role().isPresent() && noteRun(node, info)) {
      onConnected(node);
    }
  }

  /** Returns whether the process is new. */
  private synchronized boolean noteRun(Endpoint node, NodeInfo info) {
    Run last = runs.get(node);
    boolean isNew = !info.isFrom(last == null ? "" : last.id);
    if (isNew) {
      runs.put(node, new Run(info.runId(), last != null, Start.UNKNOWN));
    }
    return isNew;
  }

  /** A server's first start has a role, through which the supervisors find it. */
  private synchronized void judge(Endpoint node, NodeInfo info) {
    noteRun(node, info);
    if (info.clients().replicaOfCalls() == 0) {
      boolean hasRole = info.upstream().link().master().map(Endpoint::isReachable).orElse(true);
      runs.computeIfPresent(
          node,
          (any, run) ->
              run.start != Start.UNKNOWN || (hasRole && !run.isRestart)
                  ? run
                  : new Run(run.id, run.isRestart, hasRole ? Start.WITH_ROLE : Start.WITHOUT_ROLE));
    }
  }

  Start of(Endpoint node) {
    Run run = runs.get(node);
    return run == null ? Start.UNKNOWN : run.start;
  }

  void retain(Set<Endpoint> known) {
    runs.keySet().retainAll(known);
  }
}
