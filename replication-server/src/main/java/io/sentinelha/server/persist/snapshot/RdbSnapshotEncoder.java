package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.rdb.RdbEntry;
import io.sentinelha.server.rdb.RdbWriter;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes a snapshot in the RDB format. */
public final class RdbSnapshotEncoder implements SnapshotEncoder {

  private final RdbWriter writer;
  private final Map<String, String> auxFields;
  private final List<byte[]> functions;
  private final @Nullable AccessClock access;
  private final long nowMillis;
  private final Map<Integer, SnapshotDatabase> sizes = new HashMap<>();

  /**
   * Creates an encoder for the current data.
   *
   * @param auxFields the auxiliary fields, in order
   * @param access decodes the LRU/LFU data of items; null to omit that data
   */
  public RdbSnapshotEncoder(
      RdbWriter writer,
      Map<String, String> auxFields,
      Databases databases,
      @Nullable AccessClock access,
      long nowMillis) {
    this.writer = writer;
    this.access = access;
    this.nowMillis = nowMillis;
    this.auxFields = auxFields;
    this.functions = databases.libraries().sources();
    SnapshotDatabase.of(databases).forEach(captured -> sizes.put(captured.index(), captured));
  }

  @Override
  public void begin() throws IOException {
    writer.begin(auxFields, functions);
  }

  @Override
  public void database(int index) throws IOException {
    writer.database(index);
    SnapshotDatabase captured = sizes.remove(index);
    if (captured != null) {
      writer.sizes(captured.size(), captured.expiring());
    }
  }

  @Override
  public void item(Object item) throws IOException {
    if (access == null) {
      writer.item(item, RdbEntry.UNKNOWN, RdbEntry.UNKNOWN);
    } else {
      int bits = Items.access(item);
      writer.item(item, access.idleSeconds(bits, nowMillis), access.frequency(bits, nowMillis));
    }
  }

  @Override
  public void end() throws IOException {
    writer.end();
  }
}
