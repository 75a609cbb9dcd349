package io.sentinelha.server.persist.load;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.FunctionSources;
import io.sentinelha.server.persist.snapshot.KeyDelay;
import io.sentinelha.server.rdb.RdbBatch;
import io.sentinelha.server.rdb.RdbEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.PrefetchBatch;
import io.sentinelha.server.store.ReusedArrays;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Inserts the content of an RDB file into databases. Runs on the engine's thread, or on a thread
 * that has exclusive access to those databases.
 */
public final class RdbKeyInserter {

  /** How expired and duplicate keys are treated. */
  public enum Mode {
    /** This server's RDB file: a master skips expired keys. */
    START,
    /** An AOF base: expired keys are kept, because later commands may depend on them. */
    AOF_BASE,
    /** Existing keys are replaced. */
    MERGE,
    /** A full sync: expired keys are kept until the master deletes them. */
    FULL_SYNC
  }

  private static final int MAX_AUX_FIELDS = 100;

  /** Limits the total pre-allocation that the file's untrusted size hints can cause. */
  private static final long MAX_PREALLOCATED_KEYS = 1 << 20;

  private final DataEngine engine;
  private final LongSupplier now;
  private final List<Database> databases;
  private final LoadProgress progress;
  private final Mode mode;
  private final long delayMicros;
  private final FunctionSources functions;
  private final LoadListener listener;
  private final Map<String, String> auxFields = new LinkedHashMap<>();
  private long expected;

  /** The keys of the current batch so far. */
  private int inserted;

  private final PrefetchBatch prefetch = new PrefetchBatch();
  private final ReusedArrays records = new ReusedArrays();
  private Database database;

  /**
   * Creates a loader.
   *
   * @param now Unix time in milliseconds
   * @param listener is notified only of expired keys
   */
  public RdbKeyInserter(
      DataEngine engine,
      List<Database> databases,
      LoadProgress progress,
      Mode mode,
      LongSupplier now,
      FunctionSources functions,
      LoadListener listener) {
    this.listener = listener;
    this.engine = engine;
    this.now = now;
    this.databases = databases;
    this.progress = progress;
    this.mode = mode;
    this.delayMicros = KeyDelay.LOAD.micros(engine.settings());
    this.functions = functions;
    this.database = databases.get(0);
  }

  /** The file's auxiliary fields. */
  public Map<String, String> auxFields() {
    return auxFields;
  }

  void select(long index) throws IOException {
    if (index < 0 || index >= databases.size()) {
      throw new IOException(
          "the file uses database " + index + ", but 'databases' is only " + databases.size());
    }
    database = databases.get((int) index);
  }

  private void presize(long keys) {
    long accepted = Math.min(keys, MAX_PREALLOCATED_KEYS - expected);
    if (accepted > 0) {
      expected += accepted;
      database.keys().presize(accepted);
    }
  }

  private void insert(Object item, long idleSeconds, int frequency) throws IOException {
    long millis = now.getAsLong();
    long expireAt = Items.expireAt(item);
    if (mode != Mode.AOF_BASE
        && mode != Mode.FULL_SYNC
        && !engine.isReplica()
        && expireAt != Items.NEVER
        && expireAt < millis) {
      progress.expired();
      listener.expired(database.index(), Items.key(item));
      return;
    }
    Slice key = Items.keySlice(item);
    Object old = database.find(key.array(), key.start(), key.length());
    if (old != null && mode != Mode.MERGE) {
      throw new IOException("key '" + key + "' appears twice in database " + database.index());
    }
    Items.access(item, engine.accessClock().loaded(idleSeconds, frequency, millis));
    database.keys().put(item);
    database.keys().packAll();
    inserted++;
  }

  /** Applies one batch from {@link RdbReader}. */
  public void applyBatch(RdbBatch batch) throws IOException {
    KeyDelay.sleep(delayMicros * batch.size(), () -> !progress.isActive());
    for (int i = 0; i < batch.size(); i++) {
      if (i % PrefetchBatch.CAPACITY == 0) {
        batch.prefetch(i, prefetch, database.keys());
      }
      Object item = batch.get(i, records);
      if (item instanceof RdbEntry entry) {
        apply(entry);
      } else {
        insert(item, batch.idleSeconds(i), batch.frequency(i));
      }
    }
    progress.loaded(inserted);
    inserted = 0;
  }

  private void apply(RdbEntry entry) throws IOException {
    if (entry instanceof RdbEntry.Select select) {
      select(select.database());
    } else if (entry instanceof RdbEntry.SizeHint hint) {
      presize(hint.keys());
    } else if (entry instanceof RdbEntry.Library library) {
      functions.put(library.source());
    } else if (entry instanceof RdbEntry.Aux aux && auxFields.size() < MAX_AUX_FIELDS) {
      auxFields.put(aux.name(), aux.value());
    }
  }
}
