package io.sentinelha.metrics;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** An HTTP response: status, content type, body and any extra headers. */
record EndpointResponse(int status, String type, String text, Map<String, String> headers) {

  static final String TEXT_TYPE = "text/plain; charset=utf-8";

  /** Marks the endless event stream; the connection is then handed to the {@link EventFeed}. */
  static final EndpointResponse EVENTS = new EndpointResponse(200, "text/event-stream", "");

  static final EndpointResponse ONLY_READS = methodNotAllowed("GET", "HEAD");

  EndpointResponse(int status, String type, String text) {
    this(status, type, text, Map.of());
  }

  static EndpointResponse text(int status, String text) {
    return new EndpointResponse(status, TEXT_TYPE, text);
  }

  static EndpointResponse json(String document) {
    return new EndpointResponse(200, "application/json", document + "\n");
  }

  static EndpointResponse methodNotAllowed(String... methods) {
    String verb = methods.length == 1 ? " is" : " are";
    return new EndpointResponse(
        405,
        TEXT_TYPE,
        "only " + String.join(" and ", methods) + verb + " served here\n",
        Map.of("allow", String.join(", ", methods)));
  }

  CompletableFuture<EndpointResponse> completed() {
    return CompletableFuture.completedFuture(this);
  }
}
