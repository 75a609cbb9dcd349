package io.sentinelha.server.persist.load;

import io.sentinelha.server.observe.InfoText;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** The progress of a load, for INFO. The loading thread writes it; the engine's thread reads it. */
public final class LoadProgress {
  private volatile boolean active;
  private volatile long startedMillis;
  private volatile long total;
  private volatile long read;
  private final AtomicLong keysLoaded = new AtomicLong();
  private final AtomicLong keysExpired = new AtomicLong();

  public void begin(long nowMillis, long bytes) {
    startedMillis = nowMillis;
    total = bytes;
    read = 0;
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

  void read(long bytes) {
    read = bytes;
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
    long seconds = Math.max(0, nowMillis - startedMillis) / 1000;
    line.accept("loading_start_time", startedMillis / 1000);
    line.accept("loading_total_bytes", total);
    line.accept("loading_rdb_used_mem", 0);
    line.accept("loading_loaded_bytes", read);
    line.accept(
        "loading_loaded_perc",
        String.format(Locale.ROOT, "%.2f", total == 0 ? 0 : 100.0 * read / total));
    line.accept("loading_eta_seconds", read == 0 ? 1 : seconds * Math.max(0, total - read) / read);
  }
}
