package io.sentinelha.core.runtime;

import io.sentinelha.core.command.EngineGateway;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.core.status.Controls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Submits the HTTP API's switchover, failover and pause requests to the engine. */
record EngineControls(EngineGateway engine, SwitchoverPlanner planner) implements Controls {

  @Override
  public CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return submit(id -> new Event.Switchover(id, name, to, timeoutMillis));
  }

  @Override
  public CompletableFuture<Optional<String>> checkedSwitchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return planner
        .check(name, TargetRequest.of(to))
        .thenCompose(plan ->
            plan.isRefused()
                ? CompletableFuture.completedFuture(Optional.of(explain(plan)))
                : switchover(name, plan.target(), timeoutMillis));
  }

  private static String explain(SwitchoverPlan refused) {
    StringBuilder text = new StringBuilder(refused.refusalText());
    refused.alternative().ifPresent(other -> text.append("\nAnother replica passes: " + other));
    if (refused.wouldPassWith(Waiver.ALL_CHECKS)) {
      text.append("\nTo switch regardless, use 'sentinel switchover' with --force.");
    }
    return text.toString();
  }

  @Override
  public CompletableFuture<Optional<String>> failover(String name) {
    return submit(id -> new Event.ForceFailover(id, name));
  }

  @Override
  public CompletableFuture<Optional<String>> pause(String name, long millis) {
    long wall = System.currentTimeMillis();
    return submit(id -> new Event.PauseFailovers(id, name, millis, wall, 0, ""));
  }

  private CompletableFuture<Optional<String>> submit(LongFunction<Event> event) {
    CompletableFuture<Optional<String>> end = new CompletableFuture<>();
    engine.submit(event, reply -> end.complete(refusal(reply)));
    return end;
  }

  static Optional<String> refusal(EngineReply reply) {
    return reply instanceof EngineReply.Refused refused
        ? Optional.of(refused.text())
        : Optional.empty();
  }
}
