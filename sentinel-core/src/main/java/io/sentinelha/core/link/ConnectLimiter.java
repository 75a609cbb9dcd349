package io.sentinelha.core.link;

import io.netty.util.Timer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Limits the number of concurrent connection attempts. Opening thousands at once would keep the I/O
 * thread from reading replies for seconds. An attempt that only waits for the remote end gives up
 * its slot.
 */
final class ConnectLimiter {

  private static final int MAX_CONCURRENT = 64;
  private static final long SLOT_MILLIS = 50;

  /**
   * @param isWanted whether the connection is still needed
   * @param isConnected whether TCP is connected, so that the remaining work is local
   * @param begin starts connecting; its argument frees the slot and may be run more than once
   */
  record Attempt(BooleanSupplier isWanted, BooleanSupplier isConnected, Consumer<Runnable> begin) {}

  private final Timer timer;
  private final Consumer<Runnable> ioBarrier;
  private final Queue<Attempt> waiting = new ArrayDeque<>();
  private int active;

  /**
   * @param ioBarrier calls back once all pending network I/O has been processed
   */
  ConnectLimiter(Timer timer, Consumer<Runnable> ioBarrier) {
    this.timer = timer;
    this.ioBarrier = ioBarrier;
  }

  void submit(Attempt attempt) {
    synchronized (this) {
      if (active >= MAX_CONCURRENT) {
        waiting.add(attempt);
        return;
      }
      active++;
    }
    begin(attempt);
  }

  private void begin(Attempt attempt) {
    AtomicBoolean left = new AtomicBoolean();
    Runnable release =
        () -> {
          if (left.compareAndSet(false, true)) {
            next();
          }
        };
    Runnable look =
        () -> {
          if (!attempt.isConnected().getAsBoolean()) {
            release.run();
          }
        };
    timer.newTimeout(t -> ioBarrier.accept(look), SLOT_MILLIS, TimeUnit.MILLISECONDS);
    attempt.begin().accept(release);
  }

  private void next() {
    Attempt attempt;
    synchronized (this) {
      do {
        attempt = waiting.poll();
      } while (attempt != null && !attempt.isWanted().getAsBoolean());
      if (attempt == null) {
        active--;
        return;
      }
    }
    begin(attempt);
  }
}
