package io.sentinelha.server.rdb;

/**
 * Size limits for reading RDB data.
 *
 * @param longestString the maximum uncompressed length of a string, in bytes
 */
public record Limits(int longestString) {

  /** For payloads sent by clients. */
  public static final Limits DEFAULT = new Limits(512 << 20);

  /** For files and full syncs: the highest allowed {@code proto-max-bulk-len}. */
  public static final Limits SAVED = new Limits(1 << 30);

  public Limits {
    if (longestString <= 0) {
      throw new IllegalArgumentException("the longest string must be > 0: got " + longestString);
    }
  }
}
