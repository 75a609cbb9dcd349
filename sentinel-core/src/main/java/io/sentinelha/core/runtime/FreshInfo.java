package io.sentinelha.core.runtime;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes the stale INFO replies of groups, and then computes an answer on a background thread.
 */
final class FreshInfo implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  /** An INFO reply younger than this is not refreshed. */
  static final long FRESH_MILLIS = 100;

  static final long LONGEST_WAIT_MILLIS = 250;

  private static final long POLL_NANOS = 2_000_000;
  private static final int MAX_QUEUED = 16;
  private static final int IDLE_SECONDS = 10;

  /** One on-demand thread, which rejects tasks when its queue is full. */
  private final ExecutorService background =
      new ThreadPoolExecutor(
          0,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_QUEUED),
          new DefaultThreadFactory("what-if", true));

  private final Supplier<SupervisorView> view;
  private final Runnable requestView;
  private final LongSupplier clock;
  private final Consumer<Event> engine;

  FreshInfo(
      Supplier<SupervisorView> view,
      Runnable requestView,
      LongSupplier clock,
      Consumer<Event> engine) {
    this.view = view;
    this.requestView = requestView;
    this.clock = clock;
    this.engine = engine;
  }

  /** Does not wait for the replies. */
  void refreshIfOlder(String name, long millis) {
    if (hasInfoOlderThan(name, clock.getAsLong() - millis)) {
      engine.accept(new Event.Refresh(name, FRESH_MILLIS));
    }
  }

  <T> CompletableFuture<T> afterInfo(Collection<String> names, Supplier<T> answer) {
    long asked = clock.getAsLong();
    CompletableFuture<T> coming = new CompletableFuture<>();
    try {
      background.execute(() -> {
        try {
          awaitInfo(names, asked);
          coming.complete(answer.get());
        } catch (RuntimeException e) {
          log.atError().setCause(e).log("a status or forecast could not be made");
          coming.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      coming.completeExceptionally(e);
    }
    return coming;
  }

  private void awaitInfo(Collection<String> names, long asked) {
    Predicate<String> isStale = name -> hasInfoOlderThan(name, asked - FRESH_MILLIS);
    names.stream().filter(isStale).forEach(name -> engine.accept(new Event.Refresh(name, 0)));
    while (names.stream().anyMatch(isStale) && clock.getAsLong() < asked + LONGEST_WAIT_MILLIS) {
      requestView.run();
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Whether a reachable node of the group has sent no INFO reply since that time. */
  private boolean hasInfoOlderThan(String name, long moment) {
    PrimaryView master = view.get().primaries().get(name);
    return master != null
        && master
            .nodes()
            .anyMatch(n -> !n.isDown() && n.link().connected() && n.info().receivedAt() < moment);
  }

  /** Completes when the INFO replies of now no longer count as fresh. */
  static CompletableFuture<Boolean> afterFreshness() {
    return new CompletableFuture<Boolean>()
        .completeOnTimeout(true, FRESH_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    background.shutdownNow();
  }
}
