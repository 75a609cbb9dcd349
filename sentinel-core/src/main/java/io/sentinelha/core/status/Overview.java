package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The status queries of a running supervisor, shared by RESP and HTTP. Thread-safe. */
public interface Overview {

  SupervisorView view();

  /** How many databases all of a group's nodes had lately; empty until they have answered. */
  default OptionalLong databases(SupervisorView.PrimaryView master) {
    return OptionalLong.empty();
  }

  /** Requests INFO from a master's nodes, unless their last one is under a second old. */
  void refresh(String name);

  /** The {@link StatusJson} of one master or all, from fresh INFO unless there are many. */
  CompletableFuture<String> status(Optional<String> name);

  /** Takes a proxy's report about one master, for later verdicts. */
  default void onProxyHealth(String name, String id, ProxyHealth health) {}

  /** Notes who asks for a change of this master. The result must be run if that is refused. */
  default Runnable onOrder(String name, String who) {
    return () -> {};
  }

  /** Notes that a data node has asked about a group that is not monitored. */
  default void onUnknownGroup(String name) {}

  /**
   * Notes that a data node must wait before it starts.
   *
   * @param remedy empty if the cause has it, or if there is none
   */
  default void onStartWaits(String name, Endpoint node, String cause, String remedy) {}

  /** The view, after asking the peers whether they can vote now. */
  default CompletableFuture<SupervisorView> viewWithCurrentVoters() {
    return CompletableFuture.completedFuture(view());
  }

  /** The fields of a what-if forecast, from fresh INFO replies; empty if the master is unknown. */
  CompletableFuture<Optional<Map<String, Object>>> forecast(String name);

  /** The same for the loss of a zone; empty also from an implementation that knows no zones. */
  default CompletableFuture<Optional<Map<String, Object>>> forecastZoneLoss(
      String name, String zone) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /**
   * Whether a node could stop now, or without one, whether any could. It waits a few seconds at
   * most for the replicas to confirm the latest writes. Empty if the master or the node is unknown.
   */
  default CompletableFuture<Optional<StopVerdict>> canStop(String name, Optional<Endpoint> node) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** A group's confirmations, from fresh INFO replies; empty if the master is unknown. */
  default CompletableFuture<Optional<Confirmations>> confirmations(String name) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Whether a group's nodes could replicate from each other, from their configuration now. */
  CompletableFuture<List<Precheck.Item>> precheck(SupervisorView.PrimaryView master);

  /** Summaries of a master's last failovers, the newest first. */
  List<Map<String, String>> history(String name, int count, boolean withReelections);

  /** Summaries of the last failovers of all masters, the newest first, each with its master. */
  default List<Map<String, String>> history(int count, boolean withReelections) {
    return List.of();
  }

  /** One failover record as JSON; without an id, the newest. */
  Optional<String> account(String name, Optional<String> id);
}
