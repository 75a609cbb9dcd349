package io.sentinelha.core.runtime;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A single on-demand thread for work that must not delay the engine or client replies. It rejects
 * tasks when its queue is full.
 */
final class BackgroundExecutor implements Executor, AutoCloseable {

  private static final int MAX_QUEUED = 16;
  private static final int IDLE_SECONDS = 10;

  private final ThreadPoolExecutor pool;

  BackgroundExecutor(String name) {
    pool =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            new DefaultThreadFactory(name, true));
    pool.allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable work) {
    pool.execute(work);
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
