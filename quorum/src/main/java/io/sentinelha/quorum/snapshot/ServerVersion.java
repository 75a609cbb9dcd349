package io.sentinelha.quorum.snapshot;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The product and release of a data node, and the RDB formats that it writes and loads.
 *
 * @param series major * 100 + minor; patch releases never change the format
 * @param hasExpiringFields whether it is a bundled server whose expiring hash fields need a newer
 *     format
 */
public record ServerVersion(Product product, int series, String number, boolean hasExpiringFields) {

  public enum Product {
    REDIS,
    VALKEY,
    BUNDLED
  }

  /** The order of an upgrade. */
  public static final Comparator<ServerVersion> OLDEST_FIRST =
      Comparator.comparingInt(ServerVersion::rdbVersion)
          .thenComparing(ServerVersion::product)
          .thenComparingInt(ServerVersion::series);

  private record Format(int sinceSeries, int rdbVersion) {}

  /** RDB_VERSION in src/rdb.h of each product, the newest first. */
  private static final List<Format> REDIS_FORMATS =
      List.of(
          new Format(808, 14),
          new Format(806, 13),
          new Format(704, 12),
          new Format(702, 11),
          new Format(700, 10),
          new Format(500, 9),
          new Format(400, 8),
          new Format(0, 7));

  private static final List<Format> VALKEY_FORMATS =
      List.of(new Format(1000, 82), new Format(902, 81), new Format(900, 80), new Format(0, 11));

  private static final int NEWEST_KNOWN_REDIS = 808;
  private static final int NEWEST_KNOWN_VALKEY = 1000;

  /**
   * Redis and Valkey share the formats up to this one, and load none of each other's later ones.
   */
  private static final int LAST_SHARED_FORMAT = 11;

  /** The oldest release that was seen to load everything; the fix may be in earlier ones. */
  private static final int FIRST_REDIS_WITH_UNCHECKED_AOF = 808;

  private static final int BUNDLED_WRITES = 10;
  private static final int FIRST_WITH_FIELD_EXPIRY = 12;
  private static final List<Integer> BUNDLED_LOADS_ABOVE_SHARED = List.of(12, 13, 14, 80, 81);

  private static final Pattern NUMBER = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.\\d{1,3}");

  /** Reads a name such as {@code valkey 8.1.0}, by which a standby's link describes its source. */
  public static Optional<ServerVersion> named(String name) {
    String[] words = name.split(" ", 2);
    return switch (words.length == 2 ? words[0] : "") {
      case "redis" -> of(Product.REDIS, words[1], false);
      case "valkey" -> of(Product.VALKEY, words[1], false);
      default -> Optional.empty();
    };
  }

  public static Optional<ServerVersion> of(
      Product product, String number, boolean hasExpiringFields) {
    Matcher found = NUMBER.matcher(number);
    if (!found.lookingAt()) {
      return Optional.empty();
    }
    int series = Integer.parseInt(found.group(1)) * 100 + Integer.parseInt(found.group(2));
    return Optional.of(
        new ServerVersion(
            product, series, found.group(), product == Product.BUNDLED && hasExpiringFields));
  }

  /** The format of its dumps; for a release that is newer than the tables, a lower bound. */
  public int rdbVersion() {
    if (product == Product.BUNDLED) {
      return hasExpiringFields ? FIRST_WITH_FIELD_EXPIRY : BUNDLED_WRITES;
    }
    return (product == Product.VALKEY ? VALKEY_FORMATS : REDIS_FORMATS)
        .stream().filter(f -> series >= f.sinceSeries).findFirst().orElseThrow().rdbVersion;
  }

  public boolean isKnown() {
    return series <= (product == Product.VALKEY ? NEWEST_KNOWN_VALKEY : NEWEST_KNOWN_REDIS);
  }

  /** Whether it has the command ACL, which came with Redis 6. */
  public boolean hasUsers() {
    return product != Product.REDIS || series >= 600;
  }

  /** Whether it loads its append-only file with the rights of the user {@code default}. */
  public boolean checksRightsInAof() {
    return product == Product.VALKEY
        || (product == Product.REDIS && series < FIRST_REDIS_WITH_UNCHECKED_AOF);
  }

  public static boolean isLoadedByBundled(int format) {
    return format <= LAST_SHARED_FORMAT || BUNDLED_LOADS_ABOVE_SHARED.contains(format);
  }

  /**
   * Whether it damages a list element or a stream's field of 16,378 bytes, or of two larger sizes,
   * in the dump of another release (Valkey's bug 4819).
   */
  public boolean misreadsListpacks() {
    return product == Product.VALKEY && number.matches("9\\.1\\.[012]");
  }

  public boolean isSameSeries(ServerVersion other) {
    return product == other.product && series == other.series;
  }

  /**
   * Whether it can load every full sync of this master. An unknown release may have a new format.
   * Valkey's fallback to format 11 does not count, because it fails for data that only its newer
   * format can hold.
   */
  public boolean loadsDumpOf(ServerVersion master) {
    if (product == master.product && series >= master.series) {
      return true;
    }
    int format = master.rdbVersion();
    if (product == Product.BUNDLED) {
      return master.isKnown() && isLoadedByBundled(format);
    }
    if (master.product == Product.BUNDLED) {
      return format <= rdbVersion(); // It sends each product that product's own format.
    }
    return master.isKnown()
        && format <= rdbVersion()
        && (format <= LAST_SHARED_FORMAT || product == master.product);
  }

  /**
   * Whether a dump that {@link #loadsDumpOf} rejects might load all the same: the release is
   * unknown, or it is a Valkey, which falls back to the shared format if the data and the kind of
   * sync allow.
   */
  public boolean mayLoadDumpOf(ServerVersion master) {
    return master.product == Product.VALKEY
        ? rdbVersion() >= LAST_SHARED_FORMAT
        : !master.isKnown() && product != Product.VALKEY && rdbVersion() >= master.rdbVersion();
  }

  @Override
  public String toString() {
    return switch (product) {
      case REDIS -> "Redis " + number;
      case VALKEY -> "Valkey " + number;
      case BUNDLED -> "the bundled server";
    };
  }
}
