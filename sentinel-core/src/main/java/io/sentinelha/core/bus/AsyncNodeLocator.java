package io.sentinelha.core.bus;

import io.netty.util.concurrent.DefaultThreadFactory;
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

/** Runs the blocking address lookups of the bus on background threads, with a timeout. */
final class AsyncNodeLocator implements AutoCloseable {

  /** A blocking lookup. */
  interface Finder {

    /** Returns at least one address, the preferred one first. */
    List<BusAddress> find(NodeName node) throws IOException;
  }

  private final Finder finder;
  private final Duration limit;
  private final ExecutorService threads;

  AsyncNodeLocator(Finder finder, Duration limit) {
    this.finder = finder;
    this.limit = limit;
    this.threads = Executors.newCachedThreadPool(new DefaultThreadFactory("bus-names", true));
  }

  CompletableFuture<List<BusAddress>> find(NodeName node) {
    try {
      return CompletableFuture.supplyAsync(() -> findNow(node), threads)
          .orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e); // The bus is being closed.
    }
  }

  private List<BusAddress> findNow(NodeName node) {
    try {
      return finder.find(node);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** The error message for a failure of {@link #find}. */
  String reason(NodeName node, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof TimeoutException
        ? "%s: the address lookup timed out after %s ms: check this machine's DNS"
            .formatted(node, limit.toMillis())
        : String.valueOf(cause.getMessage());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
