package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The commands that the HTTP API offers. Each completes with an error message, or empty on success.
 */
public interface Controls {
  /** The same commands, for a sender whom the log and the failover records will name. */
  default Controls from(String who) {
    return this;
  }

  /** Waives the checks before a switchover, as SENTINEL SWITCHOVER does. */
  CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis);

  /** Switches over only if the checks pass. A refusal has several lines, with the remedies. */
  default CompletableFuture<Optional<String>> checkedSwitchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return CompletableFuture.completedFuture(
        Optional.of("the checks cannot run here; use 'sentinel switchover'"));
  }

  CompletableFuture<Optional<String>> failover(String name);

  /** Pauses automatic failover for this long; 0 resumes it. */
  CompletableFuture<Optional<String>> pause(String name, long millis);
}
