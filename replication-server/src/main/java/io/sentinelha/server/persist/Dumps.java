package io.sentinelha.server.persist;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.keyspace.Libraries;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.persist.snapshot.CommandEncoder;
import io.sentinelha.server.persist.snapshot.Cut;
import io.sentinelha.server.persist.snapshot.DumpEncoder;
import io.sentinelha.server.persist.snapshot.SnapshotEncoder;
import io.sentinelha.server.rdb.RdbOutput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the encoders and RDB auxiliary fields for a snapshot of this server. */
final class Dumps {

  private final Engine engine;
  private final PersistenceSettings settings;

  final Libraries functions;

  /** Supplies the current replication position. */
  Supplier<@Nullable StreamPosition> position = () -> null;

  Dumps(Engine engine, PersistenceSettings settings) {
    this.engine = engine;
    this.settings = settings;
    this.functions = engine.databases().libraries();
  }

  /** The auxiliary fields for an RDB file that starts now. */
  Map<String, String> notes(boolean isBase) {
    Map<String, String> notes = new LinkedHashMap<>();
    notes.put("redis-ver", Engine.REDIS_VERSION);
    notes.put("redis-bits", "64");
    notes.put("ctime", Long.toString(engine.now() / 1000));
    notes.put("used-mem", Long.toString(engine.usedMemory()));
    StreamPosition now = position.get();
    if (now != null) {
      notes.putAll(now.notes());
    }
    notes.put("aof-base", isBase ? "1" : "0");
    return notes;
  }

  /** Returns a factory for an RDB encoder of the current data. */
  Function<RdbOutput.Sink, SnapshotEncoder> encoder(Map<String, String> notes) {
    List<Cut> cuts = Cut.of(engine);
    List<byte[]> sources = functions.sources();
    boolean compresses = settings.compression.value();
    boolean sums = settings.checksum.value();
    AccessClock access = writesAccess() ? engine.accessClock() : null;
    long now = engine.now();
    return sink ->
        new DumpEncoder(new RdbOutput(sink, compresses, sums), notes, sources, cuts, access, now);
  }

  /** Returns a factory for an encoder that writes the data as commands. */
  Function<RdbOutput.Sink, SnapshotEncoder> commands() {
    List<byte[]> sources = functions.sources();
    return sink -> new CommandEncoder(sink, sources);
  }

  /** As in Redis, LRU/LFU data is saved only if the eviction policy uses it. */
  private boolean writesAccess() {
    Setting policy = engine.settings().find("maxmemory-policy");
    return policy != null && policy.get().matches(".*(lru|lrm|lfu)");
  }
}
