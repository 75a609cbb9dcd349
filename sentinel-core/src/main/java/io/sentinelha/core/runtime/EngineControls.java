package io.sentinelha.core.runtime;

import io.sentinelha.core.command.EngineGateway;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.core.status.Controls;
import io.sentinelha.core.status.Overview;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits the HTTP API's switchover, failover and pause requests to the engine. */
record EngineControls(
    EngineGateway engine, SwitchoverPlanner planner, Overview overview, String who)
    implements Controls {
  private static final Logger log = LoggerFactory.getLogger("sentinel");

  @Override
  public Controls from(String sender) {
    return new EngineControls(engine, planner, overview, sender);
  }

  @Override
  public CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return order("a switchover", name, id -> new Event.Switchover(id, name, to, timeoutMillis));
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
    return order("a failover", name, id -> new Event.ForceFailover(id, name));
  }

  @Override
  public CompletableFuture<Optional<String>> pause(String name, long millis) {
    long wall = System.currentTimeMillis();
    return submit(
        millis > 0 ? "a pause" : "the end of a pause",
        name,
        () -> {},
        id -> new Event.PauseFailovers(id, name, millis, wall, 0, ""));
  }

  private CompletableFuture<Optional<String>> order(
      String what, String name, LongFunction<Event> event) {
    return submit(what, name, overview.onOrder(name, who), event);
  }

  private CompletableFuture<Optional<String>> submit(
      String what, String name, Runnable withdraw, LongFunction<Event> event) {
    log.info("Received a request for {} of {} from {}", what, TextValidator.printable(name), who);
    CompletableFuture<Optional<String>> end = new CompletableFuture<>();
    engine.order(withdraw, event, reply -> end.complete(refusal(reply)));
    return end;
  }

  static Optional<String> refusal(EngineReply reply) {
    return reply instanceof EngineReply.Refused refused
        ? Optional.of(refused.text())
        : Optional.empty();
  }
}
