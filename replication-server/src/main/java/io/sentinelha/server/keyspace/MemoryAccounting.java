package io.sentinelha.server.keyspace;

import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.server.store.arena.PagePool;
import java.util.function.LongSupplier;

/**
 * Estimates the memory used by the dataset and by clients, and releases spare pages. Eviction uses
 * this estimate, because the JVM's heap usage lags until the next collection.
 */
public final class MemoryAccounting {

  /** Time spent returning pages to the operating system in each 100 ms cron run. */
  private static final long FREEING_NANOS = 2_000_000;

  private final CommandServer server;
  private final Databases databases;
  private final PagePool pages;

  private long clientBytes;
  private long peak;
  private LongSupplier replicationBytes = () -> 0;

  public MemoryAccounting(CommandServer server, Databases databases, PagePool pages) {
    this.server = server;
    this.databases = databases;
    this.pages = pages;
  }

  public PagePool pages() {
    return pages;
  }

  /** Bytes of items, hash tables and client buffers. */
  public long used() {
    long used = clientBytes;
    for (int i = 0; i < databases.size(); i++) {
      Database db = databases.get(i);
      used += db.bytes() + db.keys().memory();
    }
    return used;
  }

  public void replicationBytes(LongSupplier bytes) {
    replicationBytes = bytes;
  }

  /** The replication stream. Evicting keys for its sake would only make it longer. */
  public long notCountedForEviction() {
    return replicationBytes.getAsLong();
  }

  /** Bytes of keys and values without the tables. */
  public long data() {
    return databases.stream().mapToLong(Database::bytes).sum();
  }

  /** The highest value of {@link #used}, sampled ten times a second. */
  public long peak() {
    return peak(used());
  }

  /** As {@link #peak()}, for a caller that has just measured. */
  public long peak(long used) {
    peak = Math.max(peak, used);
    return peak;
  }

  public void resetPeak() {
    peak = 0;
  }

  /** Bytes in client buffers at the last cron run. */
  public long clients() {
    return clientBytes;
  }

  public void cron() {

    clientBytes = server.clients().pendingBytes();
    peak();
    databases.forEach(db -> db.keys().packAll());
    long end = server.clock().nanos() + FREEING_NANOS;
    boolean more = true;
    while (more) {
      more = pages.freeOne() && server.clock().nanos() < end;
    }
  }
}
