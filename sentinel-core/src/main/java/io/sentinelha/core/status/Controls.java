package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The commands that the HTTP API offers. Each completes with an error message, or empty on success.
 */
public interface Controls {

  CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis);

  CompletableFuture<Optional<String>> failover(String name);

  /** Pauses automatic failover for this long; 0 resumes it. */
  CompletableFuture<Optional<String>> pause(String name, long millis);
}
