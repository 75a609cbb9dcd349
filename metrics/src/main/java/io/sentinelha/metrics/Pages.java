package io.sentinelha.metrics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes HTTP requests by path. */
final class Pages {

  private static final Logger log = LoggerFactory.getLogger(Pages.class);
  private static final Page NOT_FOUND =
      Page.text(
          404,
          "not found; available: /, /metrics, /healthz, /readyz, /status, /events and"
              + " /masters/NAME/...\n");

  private final SupervisorMetrics metrics;
  private final Supplier<HttpEndpoint.Health> health;
  private final Api api;

  Pages(SupervisorMetrics metrics, Supplier<HttpEndpoint.Health> health, Api api) {
    this.metrics = metrics;
    this.health = health;
    this.api = api;
  }

  EventFeed events() {
    return metrics.feed();
  }

  /** Never completes exceptionally: a failure becomes an error response. */
  CompletableFuture<Page> answer(Request request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::route)
        .exceptionally(Pages::failure);
  }

  private CompletableFuture<Page> route(Request request) {
    List<String> path = request.path();
    if (path.size() == 3 && path.get(0).equals("masters")) {
      return api.master(request, path.get(1), path.get(2));
    }
    if (!request.isRead()) {
      return Page.onlyFor("GET", "HEAD").now();
    }
    if (path.size() != 1) {
      return NOT_FOUND.now();
    }
    return switch (path.get(0)) {
      case "metrics" -> {
        String type = SupervisorMetrics.negotiate(request.accept());
        yield new Page(200, type, metrics.scrape(type)).now();
      }
      case "healthz" -> health().now();
      case "readyz" -> (health.get().ok() ? api.readiness() : health()).now();
      case "status" -> api.status(request);
      case "events" -> api.events(request);
      default -> StatusPage.file(path.get(0)).orElse(NOT_FOUND).now();
    };
  }

  private Page health() {
    HttpEndpoint.Health now = health.get();
    return Page.text(now.ok() ? 200 : 503, now.text());
  }

  private static Page failure(Throwable wrapped) {
    if (wrapped.getCause() instanceof Request.Malformed malformed) {
      return Page.text(400, malformed.getMessage() + "\n");
    }
    if (wrapped.getCause() instanceof RejectedExecutionException) {
      return Page.text(503, "too many concurrent requests; try again\n");
    }
    log.atError().setCause(wrapped).log("the HTTP endpoint could not answer");
    return Page.text(500, "internal error\n");
  }
}
