package io.sentinelha.server.rdb;

/**
 * Size limits for reading RDB data.
 *
 * @param maxStringLength the maximum uncompressed length of a string, in bytes
 */
public record RdbLimits(int maxStringLength) {

  /** For payloads sent by clients. */
  public static final RdbLimits DEFAULT = new RdbLimits(512 << 20);

  /** For files and full syncs: the highest allowed {@code proto-max-bulk-len}. */
  public static final RdbLimits FILE = new RdbLimits(1 << 30);

  public RdbLimits {
    if (maxStringLength <= 0) {
      throw new IllegalArgumentException("the longest string must be > 0: got " + maxStringLength);
    }
  }
}
