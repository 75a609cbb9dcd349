package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import java.io.IOException;

/** Parses a complete RDB file and passes its content to an {@link RdbVisitor}. */
public final class RdbReader {

  private final RdbInput in;
  private final RdbValueReader values;
  private final RdbVisitor visitor;
  private final RdbStringBuffer keyText = new RdbStringBuffer();
  private final RdbStringBuffer text = new RdbStringBuffer();

  private long expireAt = Items.NEVER;
  private long idleSeconds = RdbVisitor.UNKNOWN;
  private int frequency = RdbVisitor.UNKNOWN;

  public RdbReader(RdbInput in, RdbValueReader values, RdbVisitor visitor) {
    this.in = in;
    this.values = values;
    this.visitor = visitor;
  }

  /**
   * Reads up to and including the checksum.
   *
   * @throws RdbException if the data is corrupt or unsupported
   */
  public void read() throws IOException {
    RdbVersion version = RdbVersion.read(in);
    while (true) {
      int type = in.u8();
      switch (type) {
        case RdbTypes.AUX -> visitor.aux(new String(in.string(), UTF_8), in.string());
        case RdbTypes.SELECT -> visitor.database(in.length());
        case RdbTypes.RESIZE -> {
          visitor.sizes(in.length());
          in.length();
        }
        case RdbTypes.SLOT_INFO -> {
          in.length();
          in.length();
          in.length();
        }
        case RdbTypes.EXPIRE_MILLIS -> expireAt = in.i64();
        case RdbTypes.EXPIRE_SECONDS -> expireAt = 1000L * in.i32();
        case RdbTypes.IDLE -> idleSeconds = Math.max(0, in.length());
        case RdbTypes.FREQUENCY -> frequency = in.u8();
        case RdbTypes.FUNCTION -> visitor.function(in.string());
        case RdbTypes.MODULE_AUX -> skipModule();
        case RdbTypes.OLD_FUNCTION ->
            throw in.unsupported("a function of a release candidate of Redis 7.0");
        case RdbTypes.SLOT_IMPORT_OR_KEY_METADATA ->
            throw in.unsupported(
                version.isValkey()
                    ? "an unfinished import of cluster slots"
                    : "key metadata of a module");
        case RdbTypes.END -> {
          if (version.hasChecksum()) {
            checkSum();
          }
          return;
        }
        default -> item(type, version);
      }
    }
  }

  private void item(int type, RdbVersion version) throws IOException {
    if (type == RdbTypes.STRING) {
      in.string(keyText);
      in.string(text);
      visitor.item(
          text.toItem(new Slice(keyText.array(), 0, keyText.length()), expireAt),
          idleSeconds,
          frequency);
    } else {
      byte[] key = in.string();
      Value value = values.read(type, version, in);
      if (value == null) {
        visitor.empty(key);
      } else {
        visitor.item(new HeapEntry(key, value, expireAt), idleSeconds, frequency);
      }
    }
    expireAt = Items.NEVER;
    idleSeconds = RdbVisitor.UNKNOWN;
    frequency = RdbVisitor.UNKNOWN;
  }

  /** Skips a module's auxiliary data: typed values, terminated by type 0. */
  private void skipModule() throws IOException {
    in.length();
    in.length();
    in.length();
    for (long kind = in.length(); kind != 0; kind = in.length()) {
      switch ((int) kind) {
        case 1, 2 -> in.length();
        case 3 -> in.i32();
        case 4 -> in.i64();
        case 5 -> in.string();
        default -> throw in.corrupt("unknown opcode in module data: " + kind);
      }
    }
  }

  private void checkSum() throws IOException {

    long computed = in.checksum();
    long stored = in.i64();
    if (stored != 0 && stored != computed) {
      throw in.corrupt(
          "wrong checksum: "
              + Long.toHexString(stored)
              + " where "
              + Long.toHexString(computed)
              + " was computed");
    }
  }
}
