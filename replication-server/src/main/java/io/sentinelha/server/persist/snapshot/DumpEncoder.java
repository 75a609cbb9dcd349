package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.rdb.RdbOutput;
import io.sentinelha.server.rdb.RdbVisitor;
import io.sentinelha.server.rdb.RdbWriter;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes a snapshot in the RDB format. */
public final class DumpEncoder implements SnapshotEncoder {

  private final RdbWriter writer;
  private final Map<String, String> notes;
  private final List<byte[]> functions;
  private final @Nullable AccessClock access;
  private final long nowMillis;
  private final Map<Integer, Cut> sizes = new HashMap<>();

  /**
   * Creates an encoder.
   *
   * @param notes the auxiliary fields, in order
   * @param access decodes the LRU/LFU data of items; null to omit that data
   */
  public DumpEncoder(
      RdbOutput out,
      Map<String, String> notes,
      List<byte[]> functions,
      List<Cut> databases,
      @Nullable AccessClock access,
      long nowMillis) {
    this.writer = new RdbWriter(out);
    this.access = access;
    this.nowMillis = nowMillis;
    this.notes = notes;
    this.functions = functions;
    databases.forEach(cut -> sizes.put(cut.index(), cut));
  }

  @Override
  public void begin() throws IOException {
    writer.begin();
    for (Map.Entry<String, String> note : notes.entrySet()) {
      writer.aux(note.getKey(), note.getValue());
    }
    for (byte[] source : functions) {
      writer.function(source);
    }
  }

  @Override
  public void database(int index) throws IOException {
    writer.database(index);
    Cut cut = sizes.remove(index);
    if (cut != null) {
      writer.sizes(cut.size(), cut.expiring());
    }
  }

  @Override
  public void item(Object item) throws IOException {
    if (access == null) {
      writer.item(item, RdbVisitor.UNKNOWN, RdbVisitor.UNKNOWN);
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
