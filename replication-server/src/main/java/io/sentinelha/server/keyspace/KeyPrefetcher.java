package io.sentinelha.server.keyspace;

import io.sentinelha.server.store.PrefetchBatch;

/**
 * Scans pipelined requests that have not run yet and prefetches their keys into the CPU cache. It
 * assumes that the first argument is the key, or the third for a script, and stops at anything it
 * cannot parse.
 */
public final class KeyPrefetcher {
  private static final int UNREADABLE = -1;
  private static final int SCRIPT_KEY = 3;

  private final PrefetchBatch keys = new PrefetchBatch();

  /** The offset after the line that {@link #number} last parsed. */
  private int next;

  /**
   * Prefetches the keys of the first requests in {@code bytes[from, to)}.
   *
   * @param from the start of a request
   * @return the offset at which to call this method again
   */
  public int prefetch(Database db, byte[] bytes, int from, int to) {
    if (!PrefetchBatch.isUseful(db.keys())) {
      return to;
    }
    int at = from;
    while (at < to && !keys.isFull()) {
      int end = request(bytes, at, to);
      if (end == UNREADABLE || keys.repeatsPreviousKey(bytes)) {
        at = to;
        break;
      }
      at = end;
    }
    keys.prefetch(db.keys(), bytes);
    return at;
  }

  /** Adds a request's key to the batch; returns the end of the request. */
  private int request(byte[] bytes, int from, int to) {
    int count = number(bytes, from, to, '*');
    if (count < 2) {
      return UNREADABLE;
    }
    int at = next;
    int start = 0;
    int length = 0;
    int key = 1;
    for (int i = 0; i < count; i++) {
      int size = number(bytes, at, to, '$');
      if (size == UNREADABLE || size > to - next - 2) {
        return UNREADABLE;
      }
      if (i == 0 && count > SCRIPT_KEY && isScript(bytes, next)) {
        key = SCRIPT_KEY;
      } else if (i == key) {
        start = next;
        length = size;
      }
      at = next + size + 2;
    }
    keys.add(start, length);
    return at;
  }

  /** No other commands begin as EVAL and FCALL do. */
  private static boolean isScript(byte[] bytes, int name) {
    int first = bytes[name] | 0x20;
    int second = bytes[name + 1] | 0x20;
    return (first == 'e' && second == 'v') || (first == 'f' && second == 'c');
  }

  /** Parses a RESP length line that starts with the given type byte. */
  private int number(byte[] bytes, int from, int to, char sign) {
    if (from >= to || bytes[from] != sign) {
      return UNREADABLE;
    }
    int number = 0;
    int at = from + 1;
    int digits = Math.min(to - 1, at + 7);
    for (; at < digits && bytes[at] >= '0' && bytes[at] <= '9'; at++) {
      number = 10 * number + bytes[at] - '0';
    }
    if (at >= to - 1 || bytes[at] != '\r') {
      return UNREADABLE;
    }
    next = at + 2;
    return number;
  }
}
