package io.sentinelha.server.replication.wire;

import org.jspecify.annotations.Nullable;

/** Assembles one protocol line from the bytes that a master sends. */
public final class MasterLineBuffer {

  private static final int MAX_LENGTH = 4096;

  private final StringBuilder line = new StringBuilder();
  private long sinceMillis;
  private @Nullable String complete;

  /** Consumes bytes up to the end of the line. Returns the index of the first unconsumed byte. */
  public int take(byte[] bytes, int from, int to, long nowMillis) {
    complete = null;
    int at = from;
    while (at < to) {
      char next = (char) (bytes[at++] & 0xff);
      if (next == '\n') {
        complete = line.toString().strip();
        line.setLength(0);
        return at;
      }
      if (line.length() == 0) {
        sinceMillis = nowMillis;
      }
      if (line.length() <= MAX_LENGTH) {
        line.append(next);
      }
    }
    return at;
  }

  /** The line that the last call completed, without its terminator, or null. */
  public @Nullable String complete() {
    return complete;
  }

  public boolean isTooLong() {
    return line.length() > MAX_LENGTH;
  }

  /** How long the current line has been incomplete, or 0 if none has started. */
  public long age(long nowMillis) {
    return line.length() == 0 ? 0 : nowMillis - sinceMillis;
  }
}
