package io.sentinelha.server.persist.load;

import io.sentinelha.server.observe.InfoText;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of a load, for INFO and the log. The loading thread writes it; the engine's thread
 * reads it.
 */
public final class LoadProgress {
  private static final Logger log = LoggerFactory.getLogger(LoadProgress.class);
  private static final long LOG_PERIOD_MILLIS = 5_000;

  private volatile boolean active;
  private volatile long startedMillis;
  private volatile long total;
  private volatile long read;

  /** Where in the total the current file starts and ends. */
  private volatile long fileStart;

  private long fileEnd;
  private long loggedMillis;
  private final AtomicLong keysLoaded = new AtomicLong();
  private final AtomicLong keysExpired = new AtomicLong();

  public void begin(long nowMillis, long bytes) {
    startedMillis = nowMillis;
    total = bytes;
    read = 0;
    fileStart = 0;
    fileEnd = 0;
    loggedMillis = nowMillis;
    keysLoaded.set(0);
    keysExpired.set(0);
    active = true;
  }

  public void end() {
    active = false;
  }

  public boolean isActive() {
    return active;
  }

  /** Continues with the next of several files. */
  public void beginFile(long bytes) {
    fileStart = fileEnd;
    fileEnd += bytes;
  }

  void read(long offsetInFile) {
    read = fileStart + offsetInFile;
  }

  void loaded(int keys) {
    keysLoaded.addAndGet(keys);
  }

  void expired() {
    keysExpired.incrementAndGet();
  }

  public long startedMillis() {
    return startedMillis;
  }

  public long keysLoaded() {
    return keysLoaded.get();
  }

  public long keysExpired() {
    return keysExpired.get();
  }

  /** Writes the {@code loading_*} fields. */
  public void info(InfoText line, long nowMillis) {
    line.accept("loading_start_time", startedMillis / 1000);
    line.accept("loading_total_bytes", total);
    line.accept("loading_rdb_used_mem", 0);
    line.accept("loading_loaded_bytes", read);
    line.accept(
        "loading_loaded_perc",
        String.format(Locale.ROOT, "%.2f", total == 0 ? 0 : 100.0 * read / total));
    line.accept("loading_eta_seconds", secondsLeft(nowMillis));
  }

  private long secondsLeft(long nowMillis) {
    double seconds = Math.max(0, nowMillis - startedMillis) / 1000.0;
    return read == 0 ? 1 : (long) Math.ceil(seconds * Math.max(0, total - read) / read);
  }

  /** Logs the progress of a running load every few seconds. */
  public void logIfDue(String activity, long nowMillis) {
    if (!active || nowMillis - loggedMillis < LOG_PERIOD_MILLIS) {
      return;
    }
    loggedMillis = nowMillis;
    String rest =
        total == 0
            ? ""
            : " of %s MB (%s%%), about %s s left"
                .formatted(total >> 20, 100 * read / total, secondsLeft(nowMillis));
    log.info("{}: {} keys, {} MB{}", activity, keysLoaded(), read >> 20, rest);
  }
}
