package io.sentinelha.core.runtime;

import io.sentinelha.core.command.Orders;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.status.Controls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Submits the HTTP API's switchover, failover and pause requests to the engine. */
record EngineControls(Orders orders) implements Controls {

  @Override
  public CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return place(id -> new Event.Switchover(id, name, to, timeoutMillis));
  }

  @Override
  public CompletableFuture<Optional<String>> failover(String name) {
    return place(id -> new Event.ForceFailover(id, name));
  }

  @Override
  public CompletableFuture<Optional<String>> pause(String name, long millis) {
    long wall = System.currentTimeMillis();
    return place(id -> new Event.PauseFailovers(id, name, millis, wall, 0, ""));
  }

  private CompletableFuture<Optional<String>> place(LongFunction<Event> order) {
    CompletableFuture<Optional<String>> end = new CompletableFuture<>();
    orders.place(order, reply -> end.complete(refusal(reply)));
    return end;
  }

  static Optional<String> refusal(Reply reply) {
    return reply instanceof Reply.Refused refused ? Optional.of(refused.text()) : Optional.empty();
  }
}
