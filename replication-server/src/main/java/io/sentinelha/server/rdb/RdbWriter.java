package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes an RDB file: {@link #begin}, databases with their keys, {@link #end}. */
public final class RdbWriter {

  private final RdbOutput out;
  private final RdbVersion version;
  private final RdbValueWriter values;

  public RdbWriter(RdbOutput out, RdbVersion version) {
    this.version = version;
    this.out = out;
    this.values = new RdbValueWriter(out, version);
  }

  /** Writes the header, the auxiliary fields and the sources of the function libraries. */
  public void begin(Map<String, String> auxFields, List<byte[]> functions) throws IOException {
    byte[] magic = version.header();
    out.raw(magic, 0, magic.length);
    for (Map.Entry<String, String> field : auxFields.entrySet()) {
      out.u8(RdbTypes.AUX);
      out.string(field.getKey().getBytes(UTF_8));
      out.string(field.getValue().getBytes(UTF_8));
    }
    for (byte[] source : functions) {
      out.u8(RdbTypes.FUNCTION);
      out.string(source);
    }
  }

  /** Selects the database of the following keys. */
  public void database(int index) throws IOException {
    out.u8(RdbTypes.SELECT);
    out.length(index);
  }

  /** Writes a hint at the number of keys in the database, and of those with a TTL. */
  public void sizes(long keys, long expiring) throws IOException {
    out.u8(RdbTypes.RESIZE);
    out.length(keys);
    out.length(expiring);
  }

  /**
   * Writes a key with its value. Pass {@link RdbEntry#UNKNOWN} to omit the LRU idle time or the LFU
   * frequency.
   */
  public void item(Object item, long idleSeconds, int frequency) throws IOException {
    long expireAt = Items.expireAt(item);
    if (expireAt != Items.NEVER) {
      out.u8(RdbTypes.EXPIRE_MILLIS);
      out.i64(expireAt);
    }
    if (idleSeconds >= 0) {
      out.u8(RdbTypes.IDLE);
      out.length(idleSeconds);
    }
    if (frequency >= 0) {
      out.u8(RdbTypes.FREQUENCY);
      out.u8(frequency);
    }
    if (!version.hasFieldExpiry()
        && item instanceof HeapEntry entry
        && entry.value().hasExpiringFields()) {
      throw new IllegalStateException(version + " cannot hold expiring hash fields");
    }
    values.write(item, Items.keySlice(item));
  }

  /** Writes the EOF opcode and the checksum. */
  public void end() throws IOException {
    out.u8(RdbTypes.END);
    out.i64(out.checksum());
    out.flush();
  }
}
