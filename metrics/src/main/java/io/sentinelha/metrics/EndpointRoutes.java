package io.sentinelha.metrics;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What an {@link HttpEndpoint} serves. */
interface EndpointRoutes {
  /** Never completes exceptionally: a failure becomes an error response. */
  CompletableFuture<EndpointResponse> handle(EndpointRequest request);

  /** The feed behind {@link EndpointResponse#EVENTS}, if any route answers with that. */
  default Optional<EventFeed> events() {
    return Optional.empty();
  }
}
