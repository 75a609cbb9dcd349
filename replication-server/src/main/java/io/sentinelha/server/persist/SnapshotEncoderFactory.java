package io.sentinelha.server.persist;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.snapshot.CommandOutput;
import io.sentinelha.server.persist.snapshot.CommandSnapshotEncoder;
import io.sentinelha.server.persist.snapshot.RdbSnapshotEncoder;
import io.sentinelha.server.persist.snapshot.SnapshotEncoder;
import io.sentinelha.server.rdb.RdbOutput;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.rdb.RdbWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the encoders and RDB auxiliary fields for a snapshot of this server. */
final class SnapshotEncoderFactory {

  private final DataEngine engine;
  private final PersistenceSettings settings;

  Supplier<@Nullable SavedReplicationPosition> position = () -> null;

  SnapshotEncoderFactory(DataEngine engine, PersistenceSettings settings) {
    this.engine = engine;
    this.settings = settings;
  }

  /** The auxiliary fields for an RDB file that starts now. */
  Map<String, String> auxFields(boolean isBase) {
    Map<String, String> auxFields = new LinkedHashMap<>();
    auxFields.put("redis-ver", DataEngine.REDIS_VERSION);
    auxFields.put("redis-bits", "64");
    auxFields.put("ctime", Long.toString(engine.now() / 1000));
    auxFields.put("used-mem", Long.toString(engine.usedMemory()));
    SavedReplicationPosition now = position.get();
    if (now != null) {
      auxFields.putAll(now.auxFields());
    }
    auxFields.put("aof-base", isBase ? "1" : "0");
    return auxFields;
  }

  /** The version of Redis 7.0 if it can hold the current data, and otherwise the given one. */
  RdbVersion version(RdbVersion dialect) {
    return engine.databases().stream().anyMatch(db -> db.keys().expiringHashes() > 0)
        ? dialect
        : RdbVersion.REDIS_7_0;
  }

  /** Returns a factory for an RDB encoder of the current data. */
  Function<RdbOutput.Sink, SnapshotEncoder> rdbEncoder(Map<String, String> auxFields) {
    return rdbEncoder(auxFields, version(RdbVersion.dialect(engine.settings())));
  }

  Function<RdbOutput.Sink, SnapshotEncoder> rdbEncoder(
      Map<String, String> auxFields, RdbVersion version) {
    return sink ->
        new RdbSnapshotEncoder(
            new RdbWriter(
                new RdbOutput(sink, settings.compression.value(), settings.checksum.value()),
                version),
            auxFields,
            engine.databases(),
            writesAccess() ? engine.accessClock() : null,
            engine.now());
  }

  /** Returns a factory for an encoder that writes the data as commands. */
  Function<RdbOutput.Sink, SnapshotEncoder> commandEncoder() {
    return sink ->
        new CommandSnapshotEncoder(
            new CommandOutput(sink), engine.databases().libraries().sources());
  }

  /** As in Redis, LRU/LFU data is saved only if the eviction policy uses it. */
  private boolean writesAccess() {
    return engine.eviction().policy().configName().matches(".*(lru|lrm|lfu)");
  }
}
