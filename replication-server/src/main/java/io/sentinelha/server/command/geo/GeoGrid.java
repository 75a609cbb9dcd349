package io.sentinelha.server.command.geo;

/**
 * Geohash encoding and distances. A geohash interleaves latitude and longitude bits, so that points
 * with a common prefix lie in the same grid cell. Scores use 26 bits of each.
 */
final class GeoGrid {

  static final int STEPS = 26;
  static final double EARTH_RADIUS = 6372797.560856;
  static final double MAX_LONGITUDE = 180;

  /** The grid is square in Mercator's projection, which does not reach the poles. */
  static final double MAX_LATITUDE = 85.05112878;

  private static final double RADIANS = Math.PI / 180.0;
  private static final long LATITUDES = 0x5555555555555555L;
  private static final long LONGITUDES = 0xaaaaaaaaaaaaaaaaL;
  private static final String LETTERS = "0123456789bcdefghjkmnpqrstuvwxyz";
  private static final int TEXT = 11;

  private GeoGrid() {}

  static boolean isInside(double longitude, double latitude) {
    return Math.abs(longitude) <= MAX_LONGITUDE && Math.abs(latitude) <= MAX_LATITUDE;
  }

  /** The cell of a point, in a grid of {@code 2^steps} cells in each direction. */
  static long encode(double longitude, double latitude, int steps) {
    return encode(longitude, latitude, MAX_LATITUDE, steps);
  }

  private static long encode(double longitude, double latitude, double max, int steps) {
    double y = (latitude + max) / (max + max) * (1L << steps);
    double x = (longitude + MAX_LONGITUDE) / (2 * MAX_LONGITUDE) * (1L << steps);
    return spread((long) y & 0xffffffffL) | (spread((long) x & 0xffffffffL) << 1);
  }

  /** Puts a zero between any two bits. */
  private static long spread(long bits) {
    long x = bits;
    x = (x | (x << 16)) & 0x0000ffff0000ffffL;
    x = (x | (x << 8)) & 0x00ff00ff00ff00ffL;
    x = (x | (x << 4)) & 0x0f0f0f0f0f0f0f0fL;
    x = (x | (x << 2)) & 0x3333333333333333L;
    return (x | (x << 1)) & LATITUDES;
  }

  private static long squeeze(long bits) {
    long x = bits & LATITUDES;
    x = (x | (x >>> 1)) & 0x3333333333333333L;
    x = (x | (x >>> 2)) & 0x0f0f0f0f0f0f0f0fL;
    x = (x | (x >>> 4)) & 0x00ff00ff00ff00ffL;
    x = (x | (x >>> 8)) & 0x0000ffff0000ffffL;
    return (x | (x >>> 16)) & 0xffffffffL;
  }

  /** A cell's bounds: minimum longitude and latitude, then maximum longitude and latitude. */
  static double[] cellBounds(long bits, int steps) {
    double size = 1L << steps;
    long y = squeeze(bits);
    long x = squeeze(bits >>> 1);
    double height = 2 * MAX_LATITUDE;
    double width = 2 * MAX_LONGITUDE;
    return new double[] {
      -MAX_LONGITUDE + x / size * width,
      -MAX_LATITUDE + y / size * height,
      -MAX_LONGITUDE + (x + 1) / size * width,
      -MAX_LATITUDE + (y + 1) / size * height
    };
  }

  /** Decodes a score to longitude and latitude. */
  static double[] place(double score) {
    double[] cellBounds = cellBounds(unsigned(score), STEPS);
    return new double[] {
      clip((cellBounds[0] + cellBounds[2]) / 2, MAX_LONGITUDE),
      clip((cellBounds[1] + cellBounds[3]) / 2, MAX_LATITUDE)
    };
  }

  /**
   * Casts a score to an unsigned long. Scores not written by GEOADD may be too large; they become
   * 0, as in Redis on x86-64.
   */
  private static long unsigned(double score) {
    if (score < 0x1p63) {
      return (long) score;
    }
    return score < 0x1p64 ? (long) (score - 0x1p63) ^ Long.MIN_VALUE : 0;
  }

  private static double clip(double value, double max) {
    return Math.max(-max, Math.min(max, value));
  }

  /** The adjacent cell in the given direction, wrapping around the globe. */
  static long neighbour(long bits, int steps, int east, int north) {
    int unused = 64 - 2 * steps;
    long x = bits & LONGITUDES;
    long y = bits & LATITUDES;
    if (east != 0) {
      x = move(x, LATITUDES >>> unused, east) & (LONGITUDES >>> unused);
    }
    if (north != 0) {
      y = move(y, LONGITUDES >>> unused, north) & (LATITUDES >>> unused);
    }
    return x | y;
  }

  /** Increments or decrements one coordinate, skipping the other's interleaved bits. */
  private static long move(long value, long gaps, int by) {
    return by > 0 ? value + (gaps + 1) : (value | gaps) - (gaps + 1);
  }

  static double radians(double degrees) {
    return degrees * RADIANS;
  }

  static double degrees(double radians) {
    return radians / RADIANS;
  }

  /** Metres between two latitudes. */
  static double latitudeDistance(double one, double other) {
    return EARTH_RADIUS * Math.abs(radians(other) - radians(one));
  }

  /** The haversine distance in metres. */
  static double distance(double x1, double y1, double x2, double y2) {
    double v = Math.sin((radians(x2) - radians(x1)) / 2);
    if (v == 0) {
      return latitudeDistance(y1, y2);
    }
    double u = Math.sin((radians(y2) - radians(y1)) / 2);
    double a = u * u + Math.cos(radians(y1)) * Math.cos(radians(y2)) * v * v;
    return 2.0 * EARTH_RADIUS * Math.asin(Math.sqrt(a));
  }

  /** The standard base-32 geohash, whose latitudes reach the poles. */
  static String text(double score) {
    double[] place = place(score);
    long bits = encode(place[0], place[1], 90, STEPS);
    StringBuilder text = new StringBuilder();
    for (int i = 1; i < TEXT; i++) {
      text.append(LETTERS.charAt((int) (bits >>> (2 * STEPS - 5 * i)) & 0x1f));
    }
    return text.append('0').toString(); // The two remaining bits do not fill a character.
  }
}
