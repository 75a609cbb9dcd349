package io.sentinelha.core.link;

import io.netty.util.Timer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Limits the number of concurrent connection attempts. Opening thousands at once would keep the I/O
 * thread from reading replies for seconds. An attempt that only waits for the remote end gives up
 * its slot.
 */
final class Turnstile {

  private static final int MOST_AT_ONCE = 64;
  private static final long TURN_MILLIS = 50;

  interface Attempt {

    /** Whether the connection is still needed. */
    boolean isWanted();

    /** Whether TCP is connected, so that the remaining work is local. */
    boolean isConnected();

    /** Starts connecting; {@code leave} frees the slot and may be called more than once. */
    void begin(Runnable leave);
  }

  private final Timer timer;
  private final Consumer<Runnable> sounder;
  private final Queue<Attempt> waiting = new ArrayDeque<>();
  private int inside;

  /**
   * @param sounder calls back once all pending network I/O has been processed
   */
  Turnstile(Timer timer, Consumer<Runnable> sounder) {
    this.timer = timer;
    this.sounder = sounder;
  }

  void enter(Attempt attempt) {
    synchronized (this) {
      if (inside >= MOST_AT_ONCE) {
        waiting.add(attempt);
        return;
      }
      inside++;
    }
    begin(attempt);
  }

  private void begin(Attempt attempt) {
    AtomicBoolean left = new AtomicBoolean();
    Runnable leave =
        () -> {
          if (left.compareAndSet(false, true)) {
            next();
          }
        };
    Runnable look =
        () -> {
          if (!attempt.isConnected()) {
            leave.run();
          }
        };
    timer.newTimeout(t -> sounder.accept(look), TURN_MILLIS, TimeUnit.MILLISECONDS);
    attempt.begin(leave);
  }

  private void next() {
    Attempt attempt;
    synchronized (this) {
      do {
        attempt = waiting.poll();
      } while (attempt != null && !attempt.isWanted());
      if (attempt == null) {
        inside--;
        return;
      }
    }
    begin(attempt);
  }
}
