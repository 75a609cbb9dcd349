package io.sentinelha.metrics;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** An HTTP response: status, content type, body and any extra headers. */
record Page(int status, String type, String text, Map<String, String> headers) {

  static final String TEXT_TYPE = "text/plain; charset=utf-8";

  /** Marks the endless event stream; the connection is then handed to the {@link EventFeed}. */
  static final Page EVENTS = new Page(200, "text/event-stream", "");

  Page(int status, String type, String text) {
    this(status, type, text, Map.of());
  }

  static Page text(int status, String text) {
    return new Page(status, TEXT_TYPE, text);
  }

  static Page json(String document) {
    return new Page(200, "application/json", document + "\n");
  }

  static Page onlyFor(String... methods) {
    String verb = methods.length == 1 ? " is" : " are";
    return new Page(
        405,
        TEXT_TYPE,
        "only " + String.join(" and ", methods) + verb + " served here\n",
        Map.of("allow", String.join(", ", methods)));
  }

  CompletableFuture<Page> now() {
    return CompletableFuture.completedFuture(this);
  }
}
