package io.sentinelha.server.lua;

import io.sentinelha.resp.server.loop.HeapRoom;

/** Makes a script fail before it fills the heap, which would end the server. */
public final class Heap {

  private static final long UNCHECKED_BYTES = 16 << 10;
  private static final long LARGEST_BYTES = 1L << 30;

  private Heap() {}

  /** To be called before so much is allocated in one piece. */
  public static void reserve(long bytes) {
    if (bytes > UNCHECKED_BYTES) {
      check(bytes);
    }
  }

  /** Appends; a builder doubles when it grows, and is copied in the end. */
  public static void append(StringBuilder to, CharSequence more) {
    long needed = (long) to.length() + more.length();
    if (needed > to.capacity()) {
      reserve(4 * needed);
    }
    to.append(more);
  }

  static void check(long bytes) {
    if (bytes > LARGEST_BYTES || !HeapRoom.OF_PROCESS.has(bytes)) {
      throw new LuaError("not enough memory", 0);
    }
  }
}
