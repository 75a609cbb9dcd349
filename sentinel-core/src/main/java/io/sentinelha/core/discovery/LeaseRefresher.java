package io.sentinelha.core.discovery;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes an etcd lease periodically, and logs when that fails or recovers. Only its own thread
 * touches the mutable fields.
 */
final class LeaseRefresher {

  private static final Logger log = LoggerFactory.getLogger("discovery");

  /** The retry delay after a failure, unless the refresh period is shorter. */
  private static final Duration RETRY = Duration.ofSeconds(5);

  private static final Duration REVOKE_TIMEOUT = Duration.ofSeconds(3);

  private final EtcdLease lease;
  private final Duration period;
  private final ScheduledThreadPoolExecutor thread;
  private @Nullable Future<?> next;
  private boolean isFailing;

  LeaseRefresher(EtcdLease lease, Duration period) {
    this.lease = lease;
    this.period = period;
    this.thread =
        new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("registration", true));
    thread.setRemoveOnCancelPolicy(true);
  }

  /** Waits for the first refresh; later ones continue in the background even if it fails. */
  void begin() throws IOException {
    await(
        () -> {
          if (next == null) {
            refresh();
          }
          return null;
        },
        Duration.ofDays(1)); // Each request has its own timeout.
  }

  private void refresh() throws IOException {
    boolean failedBefore = isFailing;
    isFailing = true;
    try {
      lease.refresh();
      isFailing = false;
    } finally {
      Duration pause = isFailing && period.compareTo(RETRY) > 0 ? RETRY : period;
      next = thread.schedule(this::refreshAgain, pause.toNanos(), TimeUnit.NANOSECONDS);
    }
    if (failedBefore) {
      log.info("registered in etcd again");
    }
  }

  private void refreshAgain() {
    boolean failedBefore = isFailing;
    try {
      refresh();
    } catch (IOException e) {
      if (!failedBefore) {
        log.atWarn()
            .addKeyValue("reason", e.getMessage())
            .log("cannot refresh the etcd registration; retrying");
      }
    }
  }

  /** Revokes the lease, waiting only briefly because this node may be shutting down. */
  void close() {
    if (thread.isShutdown()) {
      return;
    }
    try {
      await(
          () -> {
            if (next != null) {
              next.cancel(false);
              lease.revoke();
            }
            return null;
          },
          REVOKE_TIMEOUT);
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("cannot remove the etcd registration; it will expire");
    }
    thread.shutdown(); // A revocation in progress may still complete.
  }

  private void await(Callable<?> work, Duration timeout) throws IOException {
    try {
      thread.submit(work).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    }
  }
}
