package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A version of the RDB format. Redis and Valkey share those up to 11. Valkey continues at 80, with
 * its own signature and its own meanings for the newer value types.
 */
public record RdbVersion(int number) {

  /** Written unless a hash field has an expiry time. */
  public static final RdbVersion REDIS_7_0 = new RdbVersion(10);

  /** The first version of Redis with expiring hash fields. */
  public static final RdbVersion REDIS_7_4 = new RdbVersion(12);

  /** The first version of Valkey with expiring hash fields. */
  public static final RdbVersion VALKEY_9 = new RdbVersion(80);

  /** The directive that selects one of the last two for files and payloads. */
  public static final String DIALECT = "rdb-dialect";

  public static final int HEADER_BYTES = 9;

  /** Describes a file for which {@link #isCompressedStream} holds. */
  public static final String COMPRESSED_STREAM =
      "a compressed stream of Valkey 9.2, which this release cannot read (let Valkey save it with 'rdbcompression yes')";

  private static final int NEWEST_OF_REDIS = 14;
  private static final int NEWEST_OF_VALKEY = 81;
  private static final int FIRST_WITH_CHECKSUM = 5;

  /** The version in which this server stores expiring hash fields. */
  public static RdbVersion dialect(Settings settings) {
    Setting dialect = settings.find(DIALECT);
    return dialect != null && dialect.get().equals("valkey") ? VALKEY_9 : REDIS_7_4;
  }

  /** Whether a file that starts with these bytes is an RDB file, of any version. */
  public static boolean hasSignature(byte[] start) {
    String text = new String(start, ISO_8859_1);
    return text.startsWith("REDIS") || text.startsWith("VALKEY");
  }

  /** Whether Valkey has compressed the whole file, as with {@code rdbcompression lz4}. */
  public static boolean isCompressedStream(byte[] start) {
    return new String(start, ISO_8859_1).startsWith("VCS");
  }

  /** Reads the header of a file that the bundled server is to load. */
  static RdbVersion read(RdbInput in) throws IOException {
    return readAny(in).requireSupported();
  }

  /** Also accepts the versions of future releases. */
  static RdbVersion readAny(RdbInput in) throws IOException {
    byte[] header = in.bytes(HEADER_BYTES);
    if (!hasSignature(header)) {
      throw new RdbException(
          isCompressedStream(header) ? COMPRESSED_STREAM : "not an RDB file: wrong signature", 0);
    }
    String digits = new String(header, ISO_8859_1).replaceFirst("REDIS|VALKEY", "");
    RdbVersion version = new RdbVersion(digits.matches("\\d+") ? Integer.parseInt(digits) : 0);
    if (version.number == 0 || !Arrays.equals(header, version.header())) {
      throw new RdbException("unsupported RDB version " + digits, 0);
    }
    return version;
  }

  RdbVersion requireSupported() throws RdbException {
    if (!isSupported()) {
      String digits = new String(header(), ISO_8859_1).replaceFirst("REDIS|VALKEY", "");
      throw new RdbException("unsupported RDB version " + digits, 0);
    }
    return this;
  }

  byte[] header() {
    return String.format(Locale.ROOT, isValkey() ? "VALKEY%03d" : "REDIS%04d", number)
        .getBytes(ISO_8859_1);
  }

  boolean isValkey() {
    return number >= VALKEY_9.number;
  }

  /** Whether the bundled server loads the version, unless it meets a type that it lacks. */
  public boolean isSupported() {
    return number <= (isValkey() ? NEWEST_OF_VALKEY : NEWEST_OF_REDIS);
  }

  /**
   * Describes a byte that is no known opcode, if it is a type or opcode of a newer server. In a
   * version whose types are all known, an unknown one is damage instead.
   */
  Optional<String> newerContent(int type) {
    boolean isNewer =
        isValkey()
            ? number > VALKEY_9.number && type > RdbTypes.HASH_TIMED_OF_VALKEY
            : number > NEWEST_OF_REDIS && type > RdbTypes.ARRAY;
    if (!isNewer) {
      return Optional.empty();
    }
    if (isValkey() && type == RdbTypes.PATH_HASH_OF_VALKEY) {
      return Optional.of("a path hash of Valkey 9.2");
    }
    if (!isValkey() && type == RdbTypes.HASH_TEMPLATE) { // Templates precede all keys.
      return Optional.of("a compact hash of Redis 8.10");
    }
    if (!isValkey() && type == RdbTypes.BITMAP) {
      return Optional.of("a compressed bitmap of Redis 8.12");
    }
    if (!isValkey() && (type == RdbTypes.SET_TIMED || type == RdbTypes.SET_TIMED_LISTPACK)) {
      return Optional.of("a set with expiring members of Redis 8.12");
    }
    return Optional.of("the type or opcode %d of RDB version %d".formatted(type, number));
  }

  boolean hasChecksum() {
    return number >= FIRST_WITH_CHECKSUM;
  }

  boolean hasFieldExpiry() {
    return number >= REDIS_7_4.number;
  }
}
