package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Bytes;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Lists the keys of an RDB file and the positions of their values. Unlike {@link RdbReader} it
 * decodes no value, so its memory is constant, and it also accepts types that the bundled server
 * lacks. It reads a future version for as long as it meets only known types.
 */
public final class RdbScanner {

  public static final int ABSENT = -1;

  /**
   * One key. The bytes from {@code start} to {@code end} follow the type in a DUMP payload.
   *
   * @param expireAt milliseconds since 1970; like the next two, it may be {@link #ABSENT}
   * @param moduleType the name of a module's data type; empty for a built-in type
   * @param memory a low estimate for the value; 0 for an empty collection, which servers drop
   * @param longestString the uncompressed length of the longest element or compact block
   */
  public record Key(
      long database,
      Bytes name,
      long expireAt,
      long idleSeconds,
      int frequency,
      int type,
      String moduleType,
      long start,
      long end,
      long memory,
      long longestString) {

    public boolean isString() {
      return type == RdbTypes.STRING;
    }

    /** Whether every server that loads the file's version has this type. */
    public boolean hasCoreType() {
      return type != RdbTypes.MODULE_2 && type != RdbTypes.ARRAY;
    }
  }

  /** The file is intact as far as it was read, but has content whose length cannot be known. */
  public static final class UnsupportedContentException extends IOException {
    private static final long serialVersionUID = 1L;

    UnsupportedContentException(String what) {
      super(what);
    }
  }

  private final RdbInput in;
  private final RdbVersion version;
  private final RdbValueSkipper values;
  private final List<byte[]> libraries = new ArrayList<>();
  private final Set<String> modulesWithOwnData = new TreeSet<>();

  private long database;
  private Optional<Long> createdAtSeconds = Optional.empty();
  private Optional<Long> usedMemory = Optional.empty();
  private Optional<String> replicationId = Optional.empty();
  private Optional<Long> replicationOffset = Optional.empty();
  private boolean hasChecksum;
  private boolean isAofBase;
  private boolean isAofPreamble;
  private long longestString;

  /** Reads the header. */
  public RdbScanner(RdbInput in) throws IOException {
    this(in, length -> length);
  }

  /** For a server in which a string of a given length takes more memory than that. */
  public RdbScanner(RdbInput in, LongUnaryOperator stringMemory) throws IOException {
    this.in = in;
    this.version = RdbVersion.readAny(in);
    this.values =
        new RdbValueSkipper(
            in,
            version,
            length -> {
              longestString = Math.max(longestString, length);
              return stringMemory.applyAsLong(length);
            });
  }

  /**
   * Reads only the auxiliary fields at the start of the file, instead of a pass over its keys.
   *
   * @return false if the file has nothing else
   */
  public boolean readHeader() throws IOException {
    int type = in.u8();
    for (; type == RdbTypes.AUX; type = in.u8()) {
      auxiliaryField();
    }
    return type != RdbTypes.END;
  }

  /** Returns the next key, or null once the end has been reached and the checksum verified. */
  public @Nullable Key next() throws IOException {
    long expireAt = ABSENT;
    long idleSeconds = ABSENT;
    int frequency = ABSENT;
    while (true) {
      int type = in.u8();
      switch (type) {
        case RdbTypes.AUX -> auxiliaryField();
        case RdbTypes.SELECT -> database = in.length();
        case RdbTypes.RESIZE -> values.numbers(2);
        case RdbTypes.SLOT_INFO -> values.numbers(3);
        case RdbTypes.EXPIRE_MILLIS -> expireAt = in.i64();
        case RdbTypes.EXPIRE_SECONDS -> expireAt = 1000L * in.i32();
        case RdbTypes.IDLE -> idleSeconds = Math.max(0, in.length());
        case RdbTypes.FREQUENCY -> frequency = in.u8();
        case RdbTypes.FUNCTION -> libraries.add(in.string());
        case RdbTypes.MODULE_AUX -> {
          modulesWithOwnData.add(RdbReader.moduleName(in.length()));
          values.numbers(2);
          values.moduleData();
        }
        case RdbTypes.OLD_FUNCTION ->
            throw new UnsupportedContentException("a function of a release candidate of Redis 7.0");
        case RdbTypes.MODULE ->
            throw new UnsupportedContentException(
                "a module value of a release candidate of Redis 4.0");
        case RdbTypes.SLOT_IMPORT_OR_KEY_METADATA ->
            throw new UnsupportedContentException(
                version.isValkey()
                    ? "an unfinished import of cluster slots"
                    : "key metadata of a module");
        case RdbTypes.END -> {
          verifyChecksum();
          return null;
        }
        default -> {
          return key(type, expireAt, idleSeconds, frequency);
        }
      }
    }
  }

  private Key key(int type, long expireAt, long idleSeconds, int frequency) throws IOException {
    Optional<String> newer = version.newerContent(type);
    if (newer.isPresent()) { // It may be an opcode, which no name follows.
      throw new UnsupportedContentException(newer.get());
    }
    Bytes name = Bytes.of(in.string());
    long start = in.offset();
    longestString = 0;
    String moduleType = type == RdbTypes.MODULE_2 ? RdbReader.moduleName(in.length()) : "";
    long memory = moduleType.isEmpty() ? values.value(type) : 1 + values.moduleData();
    return new Key(
        database,
        name,
        expireAt,
        idleSeconds,
        frequency,
        type,
        moduleType,
        start,
        in.offset(),
        memory,
        longestString);
  }

  private void auxiliaryField() throws IOException {
    switch (new String(in.string(), UTF_8)) {
      case "ctime" -> createdAtSeconds = number();
      case "used-mem" -> usedMemory = number();
      case "repl-id" -> replicationId = Optional.of(new String(in.string(), UTF_8));
      case "repl-offset" -> replicationOffset = number();
      case "aof-base" -> isAofBase = number().orElse(0L) != 0;
      case "aof-preamble" -> isAofPreamble = number().orElse(0L) != 0;
      default -> in.skipString();
    }
  }

  private Optional<Long> number() throws IOException {
    return Optional.of(new String(in.string(), UTF_8))
        .filter(text -> text.matches("\\d{1,15}"))
        .map(Long::valueOf);
  }

  private void verifyChecksum() throws IOException {
    if (version.hasChecksum()) {
      long computed = in.checksum();
      long stored = in.i64();
      hasChecksum = stored != 0;
      if (hasChecksum && stored != computed) {
        throw in.corrupt("wrong checksum");
      }
    }
  }

  /**
   * Decodes a key's value, unless the bundled server lacks its type, to find damage that no
   * checksum can show.
   *
   * @throws IOException if the value is damaged
   */
  public void validate(Key key, byte[] value) throws IOException {
    RdbInput input = RdbInput.of(value, 0, value.length);
    if (key.type() == RdbTypes.STRING) {
      input.string();
    } else if (key.hasCoreType()) {
      new RdbValueReader(new EncodingLimits(new SplittableRandom(0)), input)
          .read(key.type(), version);
    }
  }

  public RdbVersion version() {
    return version;
  }

  /** The number of bytes consumed. */
  public long offset() {
    return in.offset();
  }

  /** False also before the end has been reached. */
  public boolean hasChecksum() {
    return hasChecksum;
  }

  /** Whether the file is the first part of an append-only directory. */
  public boolean isAofBase() {
    return isAofBase;
  }

  /** Whether commands may follow, as in an append-only file before Redis 7.0. */
  public boolean isAofPreamble() {
    return isAofPreamble;
  }

  /** The sources of the function libraries so far. */
  public List<byte[]> libraries() {
    return List.copyOf(libraries);
  }

  /** The modules that stored data outside of keys, such as index definitions. */
  public List<String> modulesWithOwnData() {
    return List.copyOf(modulesWithOwnData);
  }

  public Optional<Long> createdAtSeconds() {
    return createdAtSeconds;
  }

  /** Empty, like the offset, if the server had neither a master nor a replication backlog. */
  public Optional<String> replicationId() {
    return replicationId;
  }

  public Optional<Long> replicationOffset() {
    return replicationOffset;
  }

  /** The bytes that the server used when it wrote the file. */
  public Optional<Long> usedMemory() {
    return usedMemory;
  }
}
