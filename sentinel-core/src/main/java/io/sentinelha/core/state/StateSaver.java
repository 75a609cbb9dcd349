package io.sentinelha.core.state;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.resp.file.BackgroundWriter;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the engine's durable state on a dedicated thread. Only the newest pending request is kept,
 * because each request contains the whole state. A second thread compacts the store.
 */
public final class StateSaver implements AutoCloseable {

  /** Notified after every save. Must not block or throw. */
  public interface Observer {
    Observer NONE = (ok, nanos) -> {};

    /** Reports the outcome and duration of a save. */
    void onSave(boolean ok, long nanos);
  }

  private static final Logger LOG = LoggerFactory.getLogger(StateSaver.class);

  /** Long enough for the failover whose first vote made the compaction due. */
  private static final long COMPACTION_DELAY_MILLIS = 500;

  /** Many masters take long to write out, and their failovers need that time. */
  private static final long COMPACTION_DELAY_MILLIS_PER_MASTER = 50;

  private static final long LONGEST_COMPACTION_DELAY_MILLIS = 5_000;

  private final StateStore store;
  private final Consumer<Event> outcomes;
  private final Observer observer;
  private final BackgroundWriter saver;
  private final BackgroundWriter compactor = new BackgroundWriter("state-compactor", this::compact);
  private Effect.@Nullable Save pending;
  private boolean isCompactionFailing;
  private volatile long compactionDelayMillis = COMPACTION_DELAY_MILLIS;

  // The versions that were last requested, saved and compacted, with or without success.
  private long requested;
  private long persisted;
  private long compacted;

  /** The version up to which compactions are not delayed. */
  private long awaited;

  /**
   * Creates a saver.
   *
   * @param outcomes receives {@code Saved} and {@code SaveFailed}; must not block
   */
  public StateSaver(StateStore store, Consumer<Event> outcomes, Observer observer) {
    this.store = store;
    this.outcomes = outcomes;
    this.observer = observer;
    this.saver =
        new BackgroundWriter("state-saver", this::openStore, this::persist, this::closeStore);
  }

  public void start() {
    saver.start();
  }

  public synchronized void save(Effect.Save request) {
    boolean isRequested = request.isRequested() || (pending != null && pending.isRequested());
    pending = new Effect.Save(request.version(), request.state(), isRequested);
    requested = request.version();
    long delay = COMPACTION_DELAY_MILLIS_PER_MASTER * request.state().primaries().size();
    compactionDelayMillis =
        Math.max(COMPACTION_DELAY_MILLIS, Math.min(LONGEST_COMPACTION_DELAY_MILLIS, delay));
    saver.request(0);
  }

  /** Hastens the compaction of the saves that were requested so far, and waits for its end. */
  public synchronized void awaitCompaction(long timeoutMillis) {
    long version = requested;
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    awaited = version;
    if (compacted < version && persisted >= version) {
      compactor.requestNow();
    }
    try {
      while (compacted < version && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized long persisted() {
    return persisted;
  }

  private synchronized void onPersisted(long version) {
    persisted = version;
    if (compacted < awaited) {
      compactor.requestNow();
    } else {
      compactor.request(compactionDelayMillis);
    }
  }

  private synchronized void onCompacted(long version) {
    compacted = version;
    notifyAll();
  }

  private void openStore() {
    store.open();
    compactor.start();
    compactor.request(compactionDelayMillis);
  }

  private void closeStore() {
    compactor.close();
    store.close();
  }

  private void compact() {
    long version = persisted();
    long start = System.nanoTime();
    try {
      if (store.needsCompaction()) {
        store.compact();
      }
      isCompactionFailing = false;
    } catch (IOException | RuntimeException e) {
      observer.onSave(false, System.nanoTime() - start);
      if (!isCompactionFailing) {
        LOG.warn("the configuration file lacks the latest votes and addresses: {}", e.getMessage());
      }
      isCompactionFailing = true;
    }
    onCompacted(version);
    if (store.needsCompaction()) {
      compactor.request(compactionDelayMillis);
    }
  }

  private synchronized Effect.@Nullable Save takePending() {
    Effect.Save request = pending;
    pending = null;
    return request;
  }

  private void persist() {
    Effect.Save request = takePending();
    if (request == null) {
      return; // The previous save has taken it.
    }
    long start = System.nanoTime();
    try {
      store.save(request.state(), request.isRequested());
      observer.onSave(true, System.nanoTime() - start);
      outcomes.accept(new Event.Saved(request.version()));
    } catch (IOException | RuntimeException e) { // The thread must survive: votes depend on it.
      observer.onSave(false, System.nanoTime() - start);
      outcomes.accept(new Event.SaveFailed(request.version(), String.valueOf(e.getMessage())));
    }
    onPersisted(request.version());
  }

  /** Finishes the pending save, if any, and stops. */
  @Override
  public void close() {
    saver.close();
  }
}
