package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The orders that can be given by HTTP. Each ends with the reason for a refusal, or empty. */
public interface Controls {

  CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis);

  CompletableFuture<Optional<String>> failover(String name);

  /** Lets no failover begin by itself for so long; 0 ends a pause. */
  CompletableFuture<Optional<String>> pause(String name, long millis);
}
