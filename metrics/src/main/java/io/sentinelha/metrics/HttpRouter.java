package io.sentinelha.metrics;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes HTTP requests by path. */
record HttpRouter(SupervisorMetrics metrics, Supplier<HttpEndpoint.Health> health, HttpApi api)
    implements EndpointRoutes {

  private static final Logger log = LoggerFactory.getLogger(HttpRouter.class);
  private static final EndpointResponse NOT_FOUND =
      EndpointResponse.text(
          404,
          "not found; available: /, /metrics, /healthz, /readyz, /status, /history, /events and"
              + " /masters/NAME/...\n");

  /** Not the status page's files: browsers and proxies append parameters to those. */
  private static final Set<String> WITHOUT_PARAMETERS =
      Set.of("metrics", "healthz", "readyz", "status", "events");

  @Override
  public Optional<EventFeed> events() {
    return Optional.of(metrics.feed());
  }

  @Override
  public CompletableFuture<EndpointResponse> handle(EndpointRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::route)
        .exceptionally(HttpRouter::failure);
  }

  private CompletableFuture<EndpointResponse> route(EndpointRequest request) {
    List<String> path = request.path();
    if (path.size() == 3 && path.get(0).equals("masters")) {
      return api.master(request, path.get(1), path.get(2));
    }
    if (path.size() == 3 && path.get(0).equals("master") && path.get(1).startsWith("=")) {
      // A browser takes the names "." and ".." for steps in the path.
      return api.master(request, path.get(1).substring(1), path.get(2));
    }
    if (!request.isRead()) {
      return EndpointResponse.ONLY_READS.completed();
    }
    if (path.size() != 1) {
      return NOT_FOUND.completed();
    }
    if (WITHOUT_PARAMETERS.contains(path.get(0))) {
      request.allowOnly(List.of());
    }
    return switch (path.get(0)) {
      case "metrics" -> metrics.scrape(request).completed();
      case "healthz" -> liveness().completed();
      case "readyz" -> (health.get().ok() ? api.readiness() : liveness()).completed();
      case "status" -> api.status(request);
      case "history" -> api.history(request);
      case "events" -> api.events(request);
      default -> StatusPage.file(path.get(0)).orElse(NOT_FOUND).completed();
    };
  }

  private EndpointResponse liveness() {
    HttpEndpoint.Health now = health.get();
    return EndpointResponse.text(now.ok() ? 200 : 503, now.text());
  }

  private static EndpointResponse failure(Throwable wrapped) {
    if (wrapped.getCause() instanceof EndpointRequest.Malformed malformed) {
      return EndpointResponse.text(400, malformed.getMessage() + "\n");
    }
    if (wrapped.getCause() instanceof RejectedExecutionException) {
      return EndpointResponse.text(503, "too many concurrent requests; try again\n");
    }
    log.atError().setCause(wrapped).log("the HTTP endpoint could not answer");
    return EndpointResponse.text(500, "internal error\n");
  }
}
