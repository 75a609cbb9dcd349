package io.sentinelha.server.rdb;

/**
 * What a reader accepts.
 *
 * @param longestString bytes of a string, unpacked
 */
public record Limits(int longestString) {

  /** For what a client brings. */
  public static final Limits DEFAULT = new Limits(512 << 20);

  /** For files and masters: the most that {@code proto-max-bulk-len} can allow. */
  public static final Limits SAVED = new Limits(1 << 30);

  public Limits {
    if (longestString <= 0) {
      throw new IllegalArgumentException("the longest string must be > 0: got " + longestString);
    }
  }
}
