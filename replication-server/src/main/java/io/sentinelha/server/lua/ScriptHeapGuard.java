package io.sentinelha.server.lua;

import io.sentinelha.resp.server.loop.HeapHeadroom;

/** Checks a script's allocations, so that it fails with a Lua error before it exhausts the heap. */
public final class ScriptHeapGuard {

  private static final long UNCHECKED_BYTES = 16 << 10;
  private static final long LARGEST_BYTES = 1L << 30;

  private ScriptHeapGuard() {}

  /** Call before allocating this many bytes at once. */
  public static void reserve(long bytes) {
    if (bytes > UNCHECKED_BYTES) {
      check(bytes);
    }
  }

  /** Reserves four times the length, because the builder doubles and is copied at the end. */
  public static void append(StringBuilder to, CharSequence more) {
    long needed = (long) to.length() + more.length();
    if (needed > to.capacity()) {
      reserve(4 * needed);
    }
    to.append(more);
  }

  static void check(long bytes) {
    if (bytes > LARGEST_BYTES || !HeapHeadroom.OF_PROCESS.fits(bytes)) {
      throw new LuaError("not enough memory", 0);
    }
  }
}
