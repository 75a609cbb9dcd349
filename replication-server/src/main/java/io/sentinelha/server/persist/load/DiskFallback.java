package io.sentinelha.server.persist.load;

import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVerifier;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over a full sync whose data does not fit beside the current data: receives the rest of the
 * RDB into its file, and verifies that it would load in their place. It is created on the engine's
 * thread and runs on the helper thread.
 */
final class DiskFallback {

  private static final Logger log = LoggerFactory.getLogger(DiskFallback.class);

  /** Runs between steps, and throws if the load was cancelled. */
  interface Checkpoint {
    void pass() throws IOException;
  }

  private final RdbSpoolStream spool;
  private final EncodingLimits limits;
  private final long currentBytes;
  private final long freeBytes;
  private volatile long keys;

  /** With {@code fillsHeap}, only a full heap makes it necessary, and not the data's limit. */
  DiskFallback(DataEngine engine, RdbSpoolStream spool, boolean fillsHeap) {
    this.spool = spool;
    this.limits = engine.encodingLimits();
    this.currentBytes = memory(engine.databases().all());
    this.freeBytes = fillsHeap ? Long.MAX_VALUE : engine.eviction().replicaLimit() - currentBytes;
  }

  private static long memory(List<Database> databases) {
    return databases.stream().mapToLong(db -> db.bytes() + db.keys().memory()).sum();
  }

  /** Whether both data sets exceed the limit. After a disk error, the heap is the only way. */
  boolean isDue(List<Database> loaded) {
    return spool.state() == RdbSpoolStream.State.WRITING && memory(loaded) > freeBytes;
  }

  /** Returns once the file is complete, synced and verified. */
  void run(RdbKeyInserter inserter, LoadProgress progress, Checkpoint checkpoint)
      throws IOException {
    log.info(
        "MASTER <-> REPLICA sync: the master's data does not fit in memory beside the current"
            + " data, so it is received to disk first");
    byte[] buffer = new byte[64 << 10];
    while (spool.state() == RdbSpoolStream.State.WRITING && spool.read(buffer) >= 0) {
      progress.read(spool.bytesRead());
      checkpoint.pass();
    }
    spool.sync();
    if (spool.state() != RdbSpoolStream.State.SYNCED) {
      throw new InsufficientMemoryException(
          "it does not fit in memory beside the current data, and cannot be written to "
              + spool.path()
              + ". Free disk space, or restart this replica with more memory");
    }
    log.info("MASTER <-> REPLICA sync: Verifying the received file");
    LoadMemory.FULL_SYNC.guard(() -> verify(inserter, checkpoint));
  }

  private void verify(RdbKeyInserter inserter, Checkpoint checkpoint) throws IOException {
    long size = Files.size(spool.path());
    try (InputStream forKeys = Files.newInputStream(spool.path());
        InputStream forValues = Files.newInputStream(spool.path())) {
      RdbVerifier verifier =
          new RdbVerifier(
              RdbInput.of(forKeys, size),
              RdbInput.of(forValues, size),
              limits,
              MemoryShares.ofProcess().heap() / 128);
      for (RdbScanner.Key key = verifier.next(); key != null; key = verifier.next()) {
        inserter.select(key.database());
        checkpoint.pass();
      }
      // The margin is for the gaps that the garbage collector leaves.
      LoadMemory.FULL_SYNC.require(verifier.memory() + verifier.memory() / 16 - currentBytes);
      keys = verifier.keys();
    }
  }

  /** The number of keys in the verified file. */
  long keys() {
    return keys;
  }
}
