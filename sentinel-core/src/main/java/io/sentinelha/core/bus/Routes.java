package io.sentinelha.core.bus;

import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds out where nodes are, on threads that may wait; again each time it is asked. */
final class Routes implements AutoCloseable {

  /** What knows it, sooner or later. */
  interface Finder {

    /**
     * Looks a node up.
     *
     * @return at least one place, the best first
     * @throws IOException with a sentence for the user
     */
    List<Place> find(NodeName node) throws IOException;
  }

  private final Finder finder;
  private final Duration limit;
  private final ExecutorService threads;

  /**
   * Starts no thread until it is asked.
   *
   * @param limit after which an answer is no longer waited for
   */
  Routes(Finder finder, Duration limit) {
    this.finder = finder;
    this.limit = limit;
    AtomicInteger made = new AtomicInteger();
    this.threads =
        Executors.newCachedThreadPool(
            work -> {
              Thread thread = new Thread(work, "bus-names-" + made.incrementAndGet());
              thread.setDaemon(true);
              return thread;
            });
  }

  /** Completes on any thread. */
  CompletableFuture<List<Place>> find(NodeName node) {
    CompletableFuture<List<Place>> answer = new CompletableFuture<>();
    try {
      threads.execute(
          () -> {
            try {
              answer.complete(finder.find(node));
            } catch (IOException | RuntimeException e) { // Whoever waits must hear of any end.
              answer.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      answer.completeExceptionally(e); // The bus is being closed.
    }
    return answer.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Why {@link #find} has failed. */
  String reason(NodeName node, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof TimeoutException
        ? node
            + ": looking up where it is takes longer than "
            + limit.toMillis()
            + " ms: check this machine's DNS"
        : String.valueOf(cause.getMessage());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
