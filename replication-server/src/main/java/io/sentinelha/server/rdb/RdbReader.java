package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Keyspace;
import io.sentinelha.server.store.ReusedArrays;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.server.store.collection.HashValue;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses a complete RDB file. It delivers the content in batches, which is faster than single items
 * and lets another thread insert them.
 */
public final class RdbReader {

  /** Receives the batches in file order. */
  @FunctionalInterface
  public interface BatchSink {
    /** Returns the empty batch to fill next, which may be the same one. */
    RdbBatch accept(RdbBatch batch) throws IOException;
  }

  private static final Logger log = LoggerFactory.getLogger(RdbReader.class);
  private static final String MODULE_CHARACTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  private final RdbInput in;
  private final RdbValueReader values;
  private final RdbStringBuffer keyText = new RdbStringBuffer(Items.LARGEST_RECORD);
  private final RdbStringBuffer text = new RdbStringBuffer(Items.LARGEST_RECORD);

  private final ReusedArrays records = new ReusedArrays();
  private final ReusedArrays listpacks = new ReusedArrays();
  private RdbBatch batch = new RdbBatch();
  private long expireAt = Items.NEVER;
  private long idleSeconds = RdbEntry.UNKNOWN;
  private int frequency = RdbEntry.UNKNOWN;

  public RdbReader(RdbInput in, EncodingLimits limits) {
    this.in = in;
    this.values = new RdbValueReader(limits, in);
  }

  /**
   * Reads up to and including the checksum.
   *
   * @throws RdbException if the data is corrupt or unsupported
   */
  public void read(BatchSink sink) throws IOException {
    RdbVersion version = RdbVersion.read(in);
    while (true) {
      if (batch.isFull()) {
        batch = sink.accept(batch);
      }
      int type = in.u8();
      switch (type) {
        case RdbTypes.AUX ->
            batch.add(
                new RdbEntry.Aux(new String(in.string(), UTF_8), new String(in.string(), UTF_8)));
        case RdbTypes.SELECT -> batch.add(new RdbEntry.Select(in.length()));
        case RdbTypes.RESIZE -> {
          batch.add(new RdbEntry.SizeHint(in.length()));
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
        case RdbTypes.FUNCTION -> batch.add(new RdbEntry.Library(in.string()));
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
          sink.accept(batch);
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
      add(text.toItem(keyText, expireAt, records));
    } else if (type == RdbTypes.HASH_LISTPACK) {
      listpackHash(in.string());
    } else {
      Optional<String> newer = version.newerContent(type);
      if (newer.isPresent()) {
        throw in.unsupported(newer.get());
      }
      addCollection(in.string(), values.read(type, version));
    }
    expireAt = Items.NEVER;
    idleSeconds = RdbEntry.UNKNOWN;
    frequency = RdbEntry.UNKNOWN;
  }

  /** Small hashes come in millions, so their listpacks are read into reused arrays. */
  private void listpackHash(byte[] key) throws IOException {
    long start = in.offset();
    in.string(text);
    byte[] listpack = text.toArray(listpacks);
    HashValue hash =
        RdbInput.decode(
            "listpack", start, listpack, bytes -> HashValue.ofListpack(values.limits(), bytes));
    if (!addCollection(key, hash.size() == 0 ? null : hash)) {
      listpacks.giveUp(listpack.length);
    }
  }

  /** Returns whether the value was copied into a record. It is null for an empty collection. */
  private boolean addCollection(byte[] key, @Nullable Value value) {
    if (value == null) {
      log.warn("skipping an empty key"); // Without its name, which is user data.
      return false;
    }
    Object item = Keyspace.packed(new HeapEntry(key, value, expireAt), records);
    add(item);
    return item instanceof byte[];
  }

  private void add(Object item) {
    batch.add(item, idleSeconds, frequency);
  }

  /** Skips a module's auxiliary data: typed values, terminated by type 0. */
  private void skipModule() throws IOException {
    log.warn(
        "The data of the module {}, such as index definitions, is not loaded and will not be"
            + " saved, because this server has no modules. Keep the file if you need that data",
        moduleName(in.length()));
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

  /** A module's ID has nine characters of six bits, and then ten bits for its version. */
  static String moduleName(long id) {
    StringBuilder name = new StringBuilder();
    for (int shift = Long.SIZE - 6; shift >= 10; shift -= 6) {
      name.append(MODULE_CHARACTERS.charAt((int) (id >>> shift) & 63));
    }
    return name.toString();
  }

  private void checkSum() throws IOException {

    long computed = in.checksum();
    long stored = in.i64();
    if (stored != 0 && stored != computed) {
      throw in.corrupt("wrong checksum: %x where %x was computed".formatted(stored, computed));
    }
  }
}
